import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OutputFile } from '@/lib/command/output-file';
import { Random } from '../../sim/random';
import { removeDir, tempDir } from '../../support/temp';

async function folder(): Promise<string> {
  const made = await tempDir('output-file');
  onTestFinished(() => removeDir(made));
  return made;
}

test('a file always has its last complete content, wherever a write fails', async () => {
  const home = await folder();
  const random = new Random(134);
  // The longest name that most file systems allow.
  const name = `${'备份'.repeat(42)}.gz`;
  const file = path.join(home, name);
  const link = path.join(home, 'link');
  fs.writeFileSync(file, 'first');
  fs.symlinkSync(name, link);
  let complete = 'first';
  for (let round = 0; round < 60; round += 1) {
    const parts = Array.from({ length: random.int(0, 4) }, () => `${round} `.repeat(random.int(0, 9_000)));
    const failsAt = random.int(0, 2 * parts.length + 1);
    const step = (index: number): void => {
      expect(fs.readFileSync(file, 'utf8')).toBe(complete);
      if (index === failsAt) throw new Error('planned');
    };
    const chunks = parts.values().map((part, index) => (step(index), part));
    const output = new OutputFile(round % 2 === 0 ? file : link, { mode: 0o600 });
    const writing = output.write(
      chunks,
      (draft) => (step(parts.length), fs.promises.readFile(draft, 'utf8')),
    );
    if (failsAt <= parts.length) await expect(writing).rejects.toThrow('planned');
    else expect(await writing).toBe((complete = parts.join('')));
    expect([fs.readdirSync(home).sort(), fs.readlinkSync(link)]).toEqual([['link', name], name]);
    expect(fs.readFileSync(file, 'utf8')).toBe(complete);
  }
});

test('a file that appears during the work is kept, if it may not be replaced', async () => {
  const home = await folder();
  const file = path.join(home, 'plan');
  const output = new OutputFile(file, { mode: 0o600, ifExists: 'name another file' });
  fs.writeFileSync(file, 'theirs');
  await expect(output.write(['mine'])).rejects.toThrow('it already exists; name another file.');
  expect([fs.readdirSync(home), fs.readFileSync(file, 'utf8')]).toEqual([['plan'], 'theirs']);
});
