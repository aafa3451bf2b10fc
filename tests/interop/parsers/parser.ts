import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/**
 * Calls a parser in another language synchronously, through named pipes. A request is a line with a command and a text in base64.
 * The reply is a line of JSON with `value` or `error`.
 */
export function startParser(...command: string[]) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-parser-'));
  execFileSync('mkfifo', ['in', 'out'], { cwd: folder });
  spawn('sh', ['-c', 'exec "$@" <in >out', 'sh', ...command], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const requests = fs.openSync(path.join(folder, 'in'), 'w');
  const replies = fs.openSync(path.join(folder, 'out'), 'r');
  const chunk = Buffer.alloc(65_536);
  return {
    ask<Value>(name: string, text: string): Value {
      fs.writeFileSync(requests, `${name} ${Buffer.from(text.replace(/^\ufeff/, '')).toString('base64')}\n`);
      let line = '';
      while (!line.endsWith('\n')) {
        const length = fs.readSync(replies, chunk);
        if (length === 0) throw new Error(`${command[0]} has exited`);
        line += chunk.toString('latin1', 0, length);
      }
      const { value, error } = JSON.parse(line);
      if (error !== undefined) throw new Error(`${command[0]}: ${error}`);
      return value;
    },
    stop(): void {
      for (const pipe of [requests, replies]) fs.closeSync(pipe);
      fs.rmSync(folder, { recursive: true });
    },
  };
}
