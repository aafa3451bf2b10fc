import { afterEach, beforeEach, expect, test } from 'vitest';
import { parseConfig } from '@/server/config/parse';
import { removeDir, tempDir } from '@/tests/support/temp';

let dataDir: string;
beforeEach(async () => void (dataDir = await tempDir('pause-keys')));
afterEach(() => removeDir(dataDir));

function parse(lines: Record<string, string>) {
  const settings = new Map(Object.entries({ dataDir, clientPort: '2181', ...lines }));
  const { config, warnings } = parseConfig({ name: 'zoo.cfg', file: null, settings, properties: new Map() });
  return { ...config.pauses, warnings };
}

test('reads the settings of Apache’s pause monitor', () => {
  expect(
    parse({
      'jvm.pause.monitor': 'false',
      'jvm.pause.sleep.time.ms': '100',
      'jvm.pause.info-threshold.ms': '200',
      'jvm.pause.warn-threshold.ms': '3s',
    }),
  ).toEqual({ isEnabled: false, sleepMs: 100, infoMs: 200, warnMs: 3_000, warnings: [] });
});

test('warns about an invalid value, and keeps the default', () => {
  expect(parse({ 'jvm.pause.monitor': 'maybe', 'jvm.pause.sleep.time.ms': '0' })).toMatchObject({
    isEnabled: true,
    sleepMs: 500,
    warnings: [
      'jvm.pause.monitor=maybe: must be true or false. It is ignored.',
      'jvm.pause.sleep.time.ms=0: must be from 1 to 2147483647. It is ignored.',
    ],
  });
});
