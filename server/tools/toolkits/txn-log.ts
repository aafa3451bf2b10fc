import fs from 'node:fs';
import { parseArgs } from 'node:util';
import { isStream } from '@/lib/command/file-names';
import { drainOutput, onlyPrints, out as standardOutput } from '@/lib/command/output';
import { StorageError } from '@/server/storage/errors';
import { readLog } from '@/server/storage/blocking';
import { withPrinted } from '../data/data-location';
import { chopLog, repairLog } from '../data/log-copy';
import { printLog } from '../data/log-print';
import { guardLogCopy } from '../folder-guard';
import { exitDone, exitFailed, type Toolkit } from './toolkit';

/** `zkTxnLogToolkit.sh` prints a transaction log, copies it with corrected checksums, or copies it up to a zxid. */

const usage = `usage: zkTxnLogToolkit.sh [-dhrvc] <txn_log_file_name> (-z <zxid>)
 -c,--chop         Copy the log up to a zxid, into a file beside it.
 -d,--dump         Print all transactions (default).
 -h,--help         Print this message.
 -r,--recover      Copy the log into <txn_log_file_name>.fixed, with checksums that match.
 -v,--verbose      With -r: print all transactions, too.
 -y,--yes          With -r: do not ask.
 -z,--zxid <arg>   With -c: the last transaction to keep, decimal or with 0x.
 --assume-stopped  With -r or -c: continue if it is unknown whether a server uses the folder.`;

const flags = {
  'assume-stopped': { type: 'boolean' },
  chop: { type: 'boolean', short: 'c' },
  dump: { type: 'boolean', short: 'd' },
  help: { type: 'boolean', short: 'h' },
  recover: { type: 'boolean', short: 'r' },
  verbose: { type: 'boolean', short: 'v' },
  yes: { type: 'boolean', short: 'y' },
  zxid: { type: 'string', short: 'z' },
} as const;

const everything = { isJson: false, from: 0n, to: (1n << 63n) - 1n };

export const txnLog: Toolkit = async (words, out, printError) => {
  let given;
  try {
    given = parseArgs({ args: [...words], options: flags, allowPositionals: true });
  } catch (error) {
    printError(`${(error as Error).message}\n\n${usage}`);
    return exitFailed;
  }
  const { values, positionals } = given;
  const [file] = positionals;
  if (values.help || file === undefined) {
    out.line(usage);
    return values.help ? exitDone : exitFailed;
  }
  if (isStream(file) && (values.recover || values.chop)) {
    printError(
      `-r and -c write beside the log, so ${file} must be a plain file. Use zkData repair or chop with --out.`,
    );
    return exitFailed;
  }
  if (!isStream(file) && !fs.existsSync(file)) {
    printError(`File doesn't exist or not readable: ${file}`);
    return exitFailed;
  }
  if (values.recover || (values.chop && values.zxid !== undefined))
    await guardLogCopy(file, { out: null, isInPlace: false }, values['assume-stopped'] === true);
  if (values.chop && values.zxid !== undefined) {
    if (!/^(\d{1,19}|0x[0-9a-f]{1,16})$/i.test(values.zxid)) {
      printError(`-z ${values.zxid}: must be a zxid such as 0x5000001a3.`);
      return exitFailed;
    }
    const last = BigInt(values.zxid);
    const copy = { out: `${file}.chopped${last}`, isInPlace: false };
    return (await chopLog(file, last, copy, out, printError)) ? exitDone : exitFailed;
  }
  if (!values.recover) {
    onlyPrints();
    return withPrinted(file, ({ path, named }) =>
      printLog(path, everything, out, (text) => printError(named(text))) ? exitDone : exitFailed,
    );
  }
  const fault = firstErrorOf(file);
  if (fault !== null && !values.yes && !(await confirmRepair(fault))) {
    printError('Recovery aborted.');
    return exitDone;
  }
  await repairLog(file, { out: `${file}.fixed`, isInPlace: false }, out, printError);
  await drainOutput();
  onlyPrints();
  if (values.verbose) printLog(`${file}.fixed`, everything, out, printError);
  return exitDone;
};

/** Returns the error of the first damaged transaction, or null. */
function firstErrorOf(file: string): string | null {
  try {
    readLog(file, () => {}, true);
    return null;
  } catch (error) {
    if (error instanceof StorageError) return error.message;
    throw error;
  }
}

/** Asks once for the whole file. Throws if there is no answer, as under cron. */
async function confirmRepair(fault: string): Promise<boolean> {
  standardOutput.write(`${fault}\nWould you like to fix it (Yes/No/Abort) ? `);
  await drainOutput();
  const answer = Buffer.alloc(256);
  const length = fs.readSync(0, answer);
  if (length === 0)
    throw new StorageError('Recovery aborted: there was no answer. Add -y to repair without the question.');
  return /^\s*y/i.test(answer.toString('utf8', 0, length));
}
