/** Local mode has a database for metadata where it is asked for one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { recipeFile } from '../../../../local/images/recipe.ts';
import { metadataParameters } from '../../../../local/metadata/parameters.ts';
import { metadataAsked, settingsForSlot } from '../../../../local/settings.ts';

const settings = settingsForSlot(3);

test.each([[undefined], [''], ['etcd']])('REDKITE_METADATA=%s: there is none, and none is named', async (value) => {
  expect(metadataAsked(value)).toBe('etcd');
  expect(await metadataParameters({ ...settings, metadata: 'etcd' })).toEqual({});
});

test('REDKITE_METADATA=aurora: the deployment makes one, as on AWS', async () => {
  expect(metadataAsked('aurora')).toBe('aurora');
  expect(await metadataParameters({ ...settings, metadata: 'aurora' })).toEqual({
    REDKITE_METASTORE_IMAGE: expect.stringMatching(/^localhost\/redkite\/metastore:/) as string,
    REDKITE_METADATA_DATABASE: 'aurora',
  });
});

test('anything else is refused, with what there is', () => {
  expect(() => metadataAsked('mysql')).toThrow('REDKITE_METADATA=mysql: it is `etcd` (the default) or `aurora`');
});

test('the metastore starts in the same way here and on AWS', () => {
  const command = (text: string) => /^CMD .*$/m.exec(text)?.[0];
  const onAws = readFileSync(join(settings.root, 'metastore/Dockerfile'), 'utf8');
  expect(command(onAws)).toMatch(/^CMD \["node"/);
  expect(command(onAws)).toBe(command(recipeFile('metastore', 'Containerfile')));
});
