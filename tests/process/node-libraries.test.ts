import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { startChild } from '../support/child';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

test.each(['zoodeck', 'zkServer', 'zkCli', 'zkData', 'zkRolling'])(
  '%s says what to install if Node cannot load libatomic',
  async (name) => {
    const folder = await tempDir('libraries');
    onTestFinished(() => removeDir(folder));
    // The loader finds this empty file first, and fails as it does without the library.
    writeFileSync(`${folder}/libatomic.so.1`, '');
    const command = startChild(`${root}/server/bin/${name}`, ['--help'], {
      env: { LD_LIBRARY_PATH: folder },
    });
    expect(await command.exited).toBe(1);
    expect(command.output()).toContain('libatomic.so.1');
    expect(command.output()).toMatch(
      new RegExp(`${name}: Node.js cannot start.*glibc 2.28.*apt install libatomic1`),
    );
  },
);
