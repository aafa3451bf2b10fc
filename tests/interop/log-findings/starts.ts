import fs from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { adler32 } from '@/server/storage/adler32';
import type { EnsembleMember } from '../../support/ensemble-members';
import { freePort } from '../../support/ports';
import { mountSmallDisk } from '../../support/small-disk';
import { connected, filesOf, finds, occupy, type Events, type Scene } from './scene';

/** Errors that end a server, or its start. */

/** Reserved for documentation, so no machine has it. */
const foreignHost = '192.0.2.1';

/** A killed server with one snapshot and one log. */
async function withData(scene: Scene, config = {}): Promise<EnsembleMember> {
  const ensemble = await scene.serving(1, { config });
  const client = await connected(ensemble);
  for (const name of ['/first', '/second', '/third']) await client.create(name, null, openAcl, 'persistent');
  await client.close();
  await ensemble.member(1).kill();
  return ensemble.member(1);
}

/** Starts the server while the file has other bytes, or is missing. */
async function startWith(
  member: EnsembleMember,
  file: string,
  change: (bytes: Buffer) => Buffer | null,
  check: () => Promise<void>,
): Promise<void> {
  const bytes = fs.readFileSync(file);
  const changed = change(Buffer.from(bytes));
  if (changed === null) fs.rmSync(file);
  else fs.writeFileSync(file, changed);
  await member.start();
  await check();
  await member.kill();
  fs.writeFileSync(file, bytes);
}

const renamed = (log: Buffer): Buffer => log.fill('S', log.indexOf('second'), log.indexOf('second') + 1);

/** Gives each entry of a log the checksum of its bytes. */
function resealed(log: Buffer): Buffer {
  for (let at = 16; log.readInt32BE(at + 8) > 0; at += 13 + log.readInt32BE(at + 8))
    log.writeUInt32BE(adler32(log, at + 12, at + 12 + log.readInt32BE(at + 8)) >>> 0, at + 4);
  return log;
}

export const startEvents: Events = {
  async 'an invalid setting'(scene) {
    await finds(await scene.first(1, { config: { tickTime: 'soon' } }), 'invalidConfig', 'Invalid config');
  },
  async 'a missing myid'(scene) {
    const member = await scene.first(3, { config: { dataDir: scene.home } });
    await finds(member, 'notInServerLines', 'myid file is missing');
  },
  async 'a myid without a server line'(scene) {
    const member = await scene.first(3, { config: { dataDir: path.dirname(scene.file('other/myid', '7')) } });
    await finds(member, 'notInServerLines', 'My id 7 not in the peer list');
  },
  async 'a client port in use'(scene) {
    const member = (await scene.prepare(1)).member(1);
    await occupy(member.port);
    await member.start();
    await finds(member, 'portInUse', 'Address already in use');
  },
  async 'an AdminServer port in use'(scene) {
    const port = await freePort();
    await occupy(port);
    const config = {
      'admin.enableServer': true,
      'admin.serverAddress': '127.0.0.1',
      'admin.serverPort': port,
    };
    await finds(await scene.first(1, { config }), 'portInUse', 'Unable to start AdminServer');
  },
  async 'an election port in use'(scene) {
    const member = (await scene.prepare(3)).member(1);
    await occupy(member.peerPorts.election);
    await member.start();
    await finds(member, 'portInUse', 'Address already in use');
    await finds(member, 'listenerStopped');
  },
  async 'a foreign client address'(scene) {
    const member = await scene.first(1, { config: { clientPortAddress: foreignHost } });
    await finds(member, 'clientAddress', 'Cannot assign requested address');
  },
  async 'a foreign address in its server line'(scene) {
    const member = await scene.first(3, { nameOf: (id) => (id === 1 ? foreignHost : '127.0.0.1') });
    await finds(member, 'foreignAddress', 'Cannot assign requested address');
  },
  async 'a missing data folder'(scene) {
    const member = await scene.first(1, {
      properties: ['-Dzookeeper.datadir.autocreate=false'],
      config: { dataLogDir: path.join(scene.home, 'none') },
    });
    await finds(member, 'noAccess', 'Unable to access datadir', 'Missing data directory');
  },
  async 'a missing JAAS file'(scene) {
    const properties = [`-Djava.security.auth.login.config=${scene.home}/none.conf`];
    await finds(
      await scene.first(1, { properties }),
      'credentials',
      "No JAAS configuration section named 'Server'",
    );
  },
  async 'transaction logs in the snapshot folder'(scene) {
    const member = await withData(scene);
    member.change({ dataLogDir: path.join(scene.home, 'logs') });
    await member.start();
    await finds(member, 'invalidConfig', 'Snapshot directory has log files');
  },
  async 'a missing snapshot'(scene) {
    const member = await withData(scene);
    const check = (): Promise<void> =>
      finds(member, 'noSnapshot', 'No snapshot found, but there are log entries');
    await startWith(member, filesOf(member, 'snapshot.')[0]!, () => null, check);
  },
  async 'a snapshot that is cut off'(scene) {
    const member = await withData(scene);
    const check = (): Promise<void> =>
      finds(member, 'noSnapshot', 'No snapshot found, but there are log entries');
    await startWith(member, filesOf(member, 'snapshot.')[0]!, (bytes) => bytes.subarray(0, 50), check);
  },
  async 'a damaged snapshot'(scene) {
    const member = await withData(scene);
    const change = (bytes: Buffer): Buffer =>
      bytes.fill('Q', bytes.indexOf('quota'), bytes.indexOf('quota') + 1);
    const check = (): Promise<void> => finds(member, 'damagedData', 'Not able to find valid snapshots');
    await startWith(member, filesOf(member, 'snapshot.')[0]!, change, check);
  },
  async 'a damaged log on a member'(scene) {
    const member = await withData(scene, { standaloneEnabled: false });
    const check = (): Promise<void> =>
      finds(member, 'damagedData', 'Unable to load database', 'CRC check failed');
    await startWith(member, filesOf(member, 'log.')[0]!, renamed, check);
  },
  async 'a file that is not a log'(scene) {
    const member = await withData(scene);
    const check = (): Promise<void> => finds(member, 'damagedData', 'has invalid magic number');
    await startWith(member, filesOf(member, 'log.')[0]!, (bytes) => bytes.fill('x', 0, 4), check);
  },
  async 'a log that does not match its digests'(scene) {
    const member = await withData(scene);
    const check = (): Promise<void> =>
      finds(member, 'digestMismatch', 'First digest mismatch on txn', 'Digests are not matching');
    await startWith(member, filesOf(member, 'log.')[0]!, (bytes) => resealed(renamed(bytes)), check);
  },
  async 'epoch files that contradict each other'(scene) {
    const member = await withData(scene, { standaloneEnabled: false });
    const phrase = 'The accepted epoch, 1 is less than the current epoch, 9';
    const check = (): Promise<void> => finds(member, 'epochFiles', phrase);
    await startWith(member, filesOf(member, 'currentEpoch')[0]!, () => Buffer.from('9'), check);
  },
  async 'a full disk'(scene) {
    const disk = mountSmallDisk(path.join(scene.home, 'data1'), 4);
    onTestFinished(() => disk.unmount());
    const ensemble = await scene.serving(1);
    const client = await connected(ensemble);
    disk.fill();
    const written = client.create('/large', Buffer.alloc(500_000), openAcl, 'persistent').catch(() => null);
    await finds(ensemble.member(1), 'diskFull', 'Severe unrecoverable error', 'No space left on device');
    await written;
  },
};
