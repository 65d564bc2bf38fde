// Plugins of esbuild for the functions (serverless.yml). Each keeps something from being read or run when a function starts that none of them
// needs (decision 16). Where a new version of a package no longer matches, it is bundled as it is.
const { readFile } = require('node:fs/promises');

/**
 * An `import` of one of Node's modules has Node look at each of its exports, and some of these load more: those of `node:http` another client,
 * those of `node:util` workers and a parser of arguments. Through a module in between they are looked at when somebody uses them.
 */
const builtinsOnDemand = {
  name: 'builtins-on-demand',
  setup(build) {
    const namespace = 'builtin';
    build.onResolve({ filter: /^node:/ }, ({ path }) => ({ path, namespace }));
    build.onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule('${path}');`,
    }));
  },
};

/** A client of AWS describes all of its operations, with constants as computed keys. Written out, esbuild sees that the unused ones can go. */
const usedOperationsOnly = {
  name: 'used-operations-only',
  setup(build) {
    build.onLoad({ filter: /@aws-sdk.client-.*dist-es.schemas.schemas_0\.js$/ }, async ({ path }) => {
      const text = await readFile(path, 'utf8');
      const constants = new Map(
        [...text.matchAll(/^const (_\w+) = ("\w+");$/gm)].map(([, name, value]) => [name, value]),
      );
      return { contents: text.replaceAll(/\[(_\w+)\](?=:)/g, (key, name) => constants.get(name) ?? key) };
    });
  },
};

/** For operations that answer with a stream of events. Since that is loaded late, esbuild would wrap half of the SDK, and keep all of that half. */
const noEventStreams = {
  name: 'no-event-streams',
  setup(build) {
    build.onResolve({ filter: /^@smithy\/core\/event-streams$/ }, ({ kind }) =>
      kind === 'dynamic-import' ? { external: true } : undefined,
    );
  },
};

/** Functions are clients, of one address at a time. The package asks these parts for nothing at its start but to set themselves up. */
const grpcClientOnly = {
  name: 'grpc-client-only',
  setup(build) {
    const filter =
      /@grpc.grpc-js.build.src.(server(-[a-z]+)?|load-balancer-(outlier-detection|weighted-round-robin))\.js$/;
    build.onLoad({ filter }, () => ({ contents: 'exports.setup = () => {};' }));
  },
};

module.exports = [builtinsOnDemand, usedOperationsOnly, noEventStreams, grpcClientOnly];
