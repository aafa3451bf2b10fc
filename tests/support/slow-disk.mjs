// Loaded into one of our servers (--import). Delays each write to its transaction log by SLOW_DISK_MS, as a worn-out
// disk would.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const delayMs = Number(process.env.SLOW_DISK_MS ?? 0);
const { write } = fs;

fs.write = (...args) => {
  const done = args.pop();
  write(...args, (...answer) => setTimeout(() => done(...answer), delayMs));
};
syncBuiltinESMExports();
