import { gunzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { cluster } from '../../../../support/console-host';
import { exported, plan, run, upload } from '../../../../support/import-jobs';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';

/** The console has no login, so the caller may reveal everything. */
const scene = serviceScene('export-credentials', (port) => [cluster('c', [port])]);
const user = '/kafka/config/users/ann';
const keys = '{"config":{"SCRAM-SHA-512":"stored_key=Zq7xKa9w"}}';

async function textOf(format: string, query = ''): Promise<string> {
  const file = await exported('/kafka', format + query);
  if (format === 'zip') return Buffer.concat(Object.values(unzipSync(file))).toString();
  return (format === 'backup' ? gunzipSync(file) : file).toString();
}

beforeAll(() => plant(scene.client, { '/kafka/brokers': '', '/kafka/admin': '', [user]: keys }));

test.each(['yaml', 'json', 'properties', 'csv', 'zip'])(
  '%s names the credentials instead of including them, and its import keeps them',
  async (format) => {
    expect(await textOf(format)).toMatch(/^(?![^]*Zq7xKa9w)[^]*config\/users/);
    expect(await textOf(format, '&reveal=1')).toContain('Zq7xKa9w');
    const { id } = await upload(await exported('/kafka', format));
    await plant(scene.client, { '/kafka/later': 'x' });
    await run(
      await plan({ kind: 'import', path: '/kafka', upload: id, overwrite: true, prune: true }),
      'kafka',
    );
    expect((await scene.client.exists('/kafka/later')).value).toBeNull();
    expect((await scene.client.getData(user)).value.data?.toString()).toBe(keys);
  },
);

test.each(['backup', 'jsonl'])('%s keeps the credentials', async (format) => {
  const text = await textOf(format);
  expect(text.includes('Zq7xKa9w') || text.includes(Buffer.from(keys).toString('base64'))).toBe(true);
});
