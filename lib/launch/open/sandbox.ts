import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { memberName } from '@/lib/base/connection-string';
import { bundledAddresses, ensembleMembers, type BundledPlan } from '@/lib/config/bundled';
import { Secret } from '@/lib/config/secret';
import type { ClusterSettings } from '@/lib/config/settings';
import type { LoadProgress, SourceRequest } from '@/lib/snapshot/messages';
import type { OpenedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { printLine } from '../announce';
import { memberFolder } from '../bundled-ensemble';
import { singleFolder } from '../bundled-server';
import { initialZooCfg } from '../zoo-cfg';

/** `zoodeck open --sandbox`: bundled servers that start with a copy of the data. ACLs apply, and the console is `super`. */

const loginFile = (snapshot: OpenedSnapshot): string => path.join(snapshot.folder, 'super-login.txt');

/** Fills the servers' folders, and returns their cluster. */
export async function prepareSandbox(
  snapshot: OpenedSnapshot,
  source: SourceRequest,
  plan: BundledPlan,
  onProgress: (progress: LoadProgress) => void,
): Promise<ClusterSettings> {
  const isSingle = plan.kind === 'single';
  const folders = isSingle
    ? [singleFolder(snapshot.folder)]
    : ensembleMembers(plan).map((member) => memberFolder(snapshot.folder, member));
  const login = `super:${randomBytes(18).toString('base64url')}`;
  const digest = `super:${createHash('sha1').update(login).digest('base64')}`;
  writeFileSync(loginFile(snapshot), `${login}\n`, { mode: 0o600 });
  for (const folder of folders) {
    mkdirSync(folder, { recursive: true });
    const lines = ['extendedTypesEnabled=true', `DigestAuthenticationProvider.superDigest=${digest}`];
    writeFileSync(path.join(folder, 'zoo.cfg'), initialZooCfg(lines));
  }
  const dataDirs = folders.map((folder) => (isSingle ? path.join(folder, 'data') : folder));
  const connect = bundledAddresses(plan).map(memberName).join(',');
  const cluster = await snapshot.seed(source, { dataDirs, connect }, onProgress);
  return { ...cluster, credentials: [{ scheme: 'digest', secret: new Secret(login) }] };
}

export function printSandboxNotes(snapshot: OpenedSnapshot): void {
  printLine(
    'Sandbox:           a writable copy for clients at the addresses above. It is deleted when you stop.',
  );
  printLine(
    'Note: The old sessions expire after their timeouts, with their ephemerals. TTL znodes and empty containers expire too.',
  );
  printLine(
    `Note: ACLs apply. The console has all permissions; for a client, use "addauth digest" with the line in ${loginFile(snapshot)}`,
  );
}
