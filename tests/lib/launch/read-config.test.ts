import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configInputs, readConfig } from '@/lib/launch/read-config';
import { caPem } from '../../support/tls-certificates';
import { removeDir, tempDir } from '../../support/temp';

let dir: string;
beforeAll(async () => {
  dir = await tempDir('read-config');
  mkdirSync(path.join(dir, 'data'));
});
afterAll(() => removeDir(dir));

const wide = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const read = (file: string) =>
  readConfig({ config: file, dev: false }, { NODE_ENV: 'test' }, dir, () => path.join(dir, 'data'));

test('reads a configuration and a secret with Windows encodings and line endings', () => {
  const text = `port: 3001
clusters:
  - id: prod
    connect: zk1:2181
    auth:
      - scheme: digest
        secretFile: secret.txt
`;
  writeFileSync(path.join(dir, 'secret.txt'), wide('console:pässword\r\n'));
  const forms = [
    Buffer.from(text),
    wide(text.replaceAll('\n', '\r\n')),
    Buffer.from(text.replaceAll('\n', '\r')),
  ];
  for (const [index, form] of forms.entries()) {
    writeFileSync(path.join(dir, `${index}.yaml`), form);
    const { settings } = read(`${index}.yaml`);
    expect(settings.port).toBe(3001);
    expect(settings.clusters[0]?.credentials[0]?.secret.reveal()).toBe('console:pässword');
  }
});

test('names the file and the line of a configuration that is not UTF-8', () => {
  const file = path.join(dir, 'gbk.yaml');
  writeFileSync(file, 'port: 3001\n# \xb6\xa9\n', 'latin1');
  const message = `${file}: line 2: the text is not UTF-8; save the file as UTF-8`;
  expect(() => read(file)).toThrow(message);
  expect(() => configInputs({ config: file }, { NODE_ENV: 'test' }, dir)).toThrow(message);
});

test('accepts other programs’ files with a comment in GBK, and a binary descriptor set', () => {
  writeFileSync(path.join(dir, 'ca.pem'), `# \xb6\xa9\n${caPem}`, 'latin1');
  writeFileSync(path.join(dir, 'ssh_config'), '# \xb6\xa9\n', 'latin1');
  writeFileSync(path.join(dir, 'all.desc'), Buffer.from('0aff00', 'hex'));
  const text = `protobuf: { files: [all.desc] }
clusters:
  - { id: a, connect: 'zk1:2181', tls: { ca: ca.pem }, ssh: { jump: bastion, config: ssh_config } }
`;
  writeFileSync(path.join(dir, 'foreign.yaml'), text);
  expect(read('foreign.yaml').settings.clusters.map(({ id }) => id)).toEqual(['a']);
});

test('reports a tab or a no-break space in a configuration with its line number', () => {
  writeFileSync(path.join(dir, 'tab.yaml'), 'clusters:\n\t- id: a\n');
  expect(() => read('tab.yaml')).toThrow('line 2: a tab is used for indentation');
  writeFileSync(path.join(dir, 'space.yaml'), 'port: 1\nclusters:\u00a0\n  - id: a\n');
  expect(() => read('space.yaml')).toThrow('line 2: a no-break space');
});

test('accepts 2,000 clusters, and rejects more with the limit and the actual count', () => {
  const withClusters = (count: number) => {
    const entries = Array.from({ length: count }, (_, n) => `  - { id: c${n}, connect: 'zk${n}:2181' }`);
    writeFileSync(path.join(dir, 'many.yaml'), ['clusters:', ...entries].join('\n'));
    return () => read('many.yaml');
  };
  expect(withClusters(2_000)).not.toThrow();
  expect(withClusters(2_001)).toThrow(/clusters.*must have at most 2000 entries \(it has 2001\)/);
});
