import { dataLocationOf } from '../data/data-location';
import { runPurge } from '../data/run-purge';
import { exitDone, exitFailed, type Toolkit } from './toolkit';

/** `zkCleanup.sh -n COUNT`, with the folders of zoo.cfg, or `zkCleanup.sh dataLogDir [snapDir] -n COUNT` (PurgeTxnLog). */

const usage = [
  'Usage: zkCleanup.sh [--config <conf-dir>] [dataLogDir [snapDir]] -n count',
  '\tdataLogDir -- path to the txn log directory, unless zoo.cfg names it',
  '\tsnapDir -- path to the snapshot directory, if it is separate',
  '\tcount -- how many snapshots to keep, with the logs they need: 3 or more',
].join('\n');
const retainCountMin = 3;

/** `ZOOCFG` is the zoo.cfg that zkEnv.sh found. */
export const cleanup: Toolkit = async (words, out, printError) => {
  const flag = words.indexOf('-n');
  const folders = words.slice(0, Math.max(flag, 0));
  const given = words[flag + 1] ?? '';
  if (flag < 0 || words.length !== flag + 2 || folders.length > 2) {
    printError(usage);
    return exitFailed;
  }
  const count = /^\d{1,9}$/.test(given) ? Number(given) : 0;
  if (count < retainCountMin) {
    printError(`-n ${given}: must be a number of snapshots, ${retainCountMin} or more.\n${usage}`);
    return exitFailed;
  }
  const [logDir = process.env.ZOOCFG ?? 'conf/zoo.cfg', snapDir] = folders;
  const location = snapDir === undefined ? dataLocationOf(logDir) : dataLocationOf(snapDir, logDir);
  await runPurge(location, count, false, out, printError);
  return exitDone;
};
