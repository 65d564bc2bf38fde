// A plugin of the Serverless Framework: checks the parameters before anything else is looked at, and what a deployment was given (a
// certificate, a VPC, an MSK, a bucket) before anything is deployed; and puts the latter in the place of what it would make. Before a
// deployment is removed it looks whether clusters stand in it.
const { problems } = require('./parameters.cjs');
const { withOneFunctionLog } = require('./function-log.cjs');
const { give, givenBy } = require('./given/give.cjs');
const { judge, kept } = require('./given/judge.cjs');
const { withConsoleRoutes } = require('./sign-in/routes.cjs');

/** As the framework takes them: the command line, then the stage's own, then the defaults. */
function readValues({ configurationInput, processedInput }, stage) {
  const { default: defaults = {}, [stage]: ofStage = {} } = configurationInput.params ?? {};
  const texts = (values) =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value ?? '')]));
  const line = Object.fromEntries(
    (processedInput.options.param ?? []).map((entry) => [
      entry.slice(0, entry.indexOf('=')),
      entry.slice(entry.indexOf('=') + 1).trimEnd(),
    ]),
  );
  const values = { ...texts(defaults), ...texts(ofStage), ...line };
  const unknown = Object.keys({ ...line, ...ofStage }).filter((name) => !(name in defaults));
  return { values, defaults: texts(defaults), unknown };
}

module.exports = class Deployment {
  constructor(serverless, options, { log } = {}) {
    const stage = options.stage ?? 'dev';
    const read = readValues(serverless, stage);
    const refuse = (wrong, explains = 'the parameters', code = 'PARAMETERS_DO_NOT_FIT') => {
      if (wrong.length === 0) return;
      throw new serverless.classes.Error(
        `${wrong.map((sentence) => `- ${sentence}`).join('\n')}\nNothing was changed. docs/deploy-aws.md explains ${explains}.`,
        code,
      );
    };
    const account = async () => {
      const provider = serverless.getProvider('aws');
      const region = provider.getRegion();
      const config = (await provider.getAwsSdkV3Config?.()) ?? { region };
      return { stackName: provider.naming.getStackName(), region, config };
    };
    const warn = (unseen) => {
      for (const line of unseen) log?.warning(`Could not be looked at beforehand: ${line}`);
    };
    refuse(problems({ stage, region: options.region ?? serverless.configurationInput.provider.region, ...read }));
    const { values } = read;
    this.hooks = {
      initialize: () => {
        if (values.certificateArn === '') {
          log?.warning(
            'No certificateArn: the load balancer will speak plain HTTP, for REST only. gRPC clients (pymilvus, the Node SDK) cannot connect, and nothing is encrypted on the way.',
          );
        }
      },
      // Not when it is packaged only: that needs no account.
      'before:deploy:deploy': async () => {
        const { look } = require('./given/look.cjs');
        const { stackName, region, config } = await account();
        const seen = await look(values, stackName, config);
        warn(seen.unseen);
        refuse(judge(values, region, seen));
      },
      'before:remove:remove': async () => {
        const { lookForClusters, judgeRemoval } = require('./standing.cjs');
        const { stackName, config } = await account();
        const { clusters, unseen } = await lookForClusters(stackName, config);
        warn(unseen);
        refuse(judgeRemoval(clusters), 'what stays after a removal', 'CLUSTERS_STAND_IN_IT');
      },
      // The framework has put resources/ in by then, and has not written the template yet.
      'after:aws:package:finalize:mergeCustomProviderResources': () => {
        const provider = serverless.service.provider;
        const given = give(provider.compiledCloudFormationTemplate, givenBy(values));
        const template = withOneFunctionLog(withConsoleRoutes(given));
        provider.compiledCloudFormationTemplate = {
          ...template,
          Metadata: { ...template.Metadata, Redkite: kept(values) },
        };
      },
    };
  }
};
