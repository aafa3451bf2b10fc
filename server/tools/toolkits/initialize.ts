import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { parseProperties } from '@/lib/base/properties';
import { catchSignals } from '@/lib/command/interrupt';
import { readZooCfg } from '@/lib/store/files/text-file';
import { lockName } from '@/server/storage/files';
import { lockFolder } from '@/server/storage/lock';
import { assumeStoppedOption, guardFolders } from '../folder-guard';
import { exitDone, exitFailed, type Toolkit } from './toolkit';

/**
 * `zkServer-initialize.sh` creates the data folders of zoo.cfg, with myid and the `initialize` file, which marks an
 * empty folder as that of a new server.
 */

const usage = `usage: zkServer-initialize.sh <parameters>
  Optional parameters:
     -h                     Display this message
     --help                 Display this message
     --configfile=FILE      ZooKeeper config file (${process.env.ZOOCFG ?? 'conf/zoo.cfg'})
     --myid=#               Set the myid to be used, if any (0-255)
     --force                Remove the data in the folders, and start again
     ${assumeStoppedOption[0]}       Continue if it is unknown whether a server uses the folders`;

const flags = {
  configfile: { type: 'string' },
  myid: { type: 'string' },
  force: { type: 'boolean' },
  'assume-stopped': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

export const initialize: Toolkit = async (words, out, printError) => {
  const refuse = (sentence: string): number => {
    printError(sentence);
    return exitFailed;
  };
  let values;
  try {
    ({ values } = parseArgs({ args: [...words], options: flags }));
  } catch (error) {
    return refuse(`${(error as Error).message}\n${usage}`);
  }
  const { configfile = process.env.ZOOCFG ?? 'conf/zoo.cfg', myid, force = false, help } = values;
  if (help) return refuse(usage);
  if (myid !== undefined && !(/^\d{1,3}$/.test(myid) && Number(myid) <= 255))
    return refuse(`--myid=${myid}: must be a number from 0 to 255.`);
  if (!fs.existsSync(configfile)) return refuse(`Unable to find config file at ${configfile}`);
  const settings = parseProperties(readZooCfg(configfile));
  const dataDir = settings.get('dataDir')?.trim() ?? '';
  if (dataDir === '') return refuse(`Unable to determine dataDir from ${configfile}`);
  const folders = [...new Set([dataDir, settings.get('dataLogDir')?.trim() || dataDir])];
  const versionOf = (folder: string): string => path.join(folder, 'version-2');
  const taken = folders.find((folder) => fs.existsSync(versionOf(folder)));
  if (taken !== undefined && !force) {
    const which = taken === dataDir ? 'data' : 'txnlog';
    return refuse(
      `ZooKeeper ${which} directory already exists at ${taken} (or use --force to force re-initialization)`,
    );
  }
  await guardFolders(folders, values['assume-stopped'] === true);
  if (force) out.line('Force enabled, data/txnlog directories will be re-initialized');
  catchSignals();
  // The locks keep a server from starting in the meantime.
  using locks = new DisposableStack();
  for (const folder of folders) fs.mkdirSync(versionOf(folder), { recursive: true });
  for (const folder of new Set(folders.map((one) => fs.realpathSync(versionOf(one))))) {
    locks.adopt(lockFolder(folder, printError, 'command'), (lock) => lock.release());
  }
  for (const folder of folders) {
    for (const name of fs.readdirSync(versionOf(folder)).filter((one) => one !== lockName))
      fs.rmSync(path.join(versionOf(folder), name), { recursive: true, force: true });
    fs.rmSync(path.join(folder, 'myid'), { force: true });
  }
  // Servers look for this file in the dataLogDir.
  fs.writeFileSync(path.join(folders.at(-1)!, 'initialize'), '');
  if (myid === undefined)
    out.line(`No myid provided, be sure to specify it in ${dataDir}/myid if using non-standalone`);
  else {
    out.line(`Using myid of ${myid}`);
    fs.writeFileSync(path.join(dataDir, 'myid'), `${myid}\n`);
  }
  return exitDone;
};
