import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { shellLine } from '@/lib/base/shell-line';
import { fillPlaceholders, placeholdersOf } from '@/lib/services/ensemble/restarts/command';
import { runLocally } from '@/lib/services/ensemble/restarts/run-command';

test('fills placeholders with the member’s values and leaves other braces unchanged', () => {
  const values = placeholdersOf({ host: 'zk-0.zk.svc', port: 2181 }, '9007199254740993');
  expect(
    fillPlaceholders(['{name}', '{host}:{port}', 'zk@{id}', '${HOME}', '{{print}}', '{"a":1}'], values),
  ).toEqual({
    words: ['zk-0', 'zk-0.zk.svc:2181', 'zk@9007199254740993', '${HOME}', '{print}', '{"a":1}'],
    unknown: [],
  });
});

test('{name} is unknown for an IP address, and {id} for a non-numeric ID', () => {
  const values = placeholdersOf({ host: '10.0.0.1', port: 2181 }, '--all');
  expect(fillPlaceholders(['{name} {id}', '{constructor}'], values).unknown).toEqual([
    'name',
    'id',
    'constructor',
  ]);
});

test('quotes each argument so that a shell receives it unchanged', () => {
  const words = ['', 'a b', "it's", '$(id)', '`id`', '*', '~', 'a;b', '\\', 'x\ny', '"', '中'];
  expect(String(execFileSync('sh', ['-c', shellLine(['printf', '%s|', ...words])]))).toBe(
    `${words.join('|')}|`,
  );
});

test('a command finishes even if a process that it started keeps its output open', async () => {
  let output = '';
  const running = { signal: new AbortController().signal, print: (text: string) => void (output += text) };
  expect(await runLocally(['sh', '-c', 'tail -f /dev/null & echo $!'], '.', running)).toBe(0);
  await expect.poll(() => output).toMatch(/^\d+\n$/);
  expect(process.kill(Number(output))).toBe(true);
});
