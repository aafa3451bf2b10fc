import fs from 'node:fs';
import path from 'node:path';
import { inspect } from '@/server/tools/recover/inspect';
import { MemberFolder } from '../source/histories';
import { temporaryFolder } from '../storage/folders';

/** Data folders of members with one history, for the tests of `zkData recover inspect`. */

export const fileOf = (member: MemberFolder, name: string): string => path.join(member.folder, name);
export const lastOf = (member: MemberFolder): bigint => member.steps.at(-1)!.zxid;

export function setEpoch(member: MemberFolder, epoch: number): MemberFolder {
  for (const name of ['currentEpoch', 'acceptedEpoch']) fs.writeFileSync(fileOf(member, name), String(epoch));
  return member;
}

/** Members with the same seed share a history: two snapshots in epoch 1, then `tail` transactions in epoch 2. */
export async function memberAt(dataDir: string, id: number, tail: number, seed = 1): Promise<MemberFolder> {
  const member = new MemberFolder(dataDir, seed);
  fs.writeFileSync(path.join(dataDir, 'myid'), `${id}\n`);
  await member.write(6).snapshot();
  await member.write(6).snapshot();
  member.write(6).newEpoch().write(tail);
  return setEpoch(member, 2);
}

export function ensemble(tails: readonly number[], root = temporaryFolder()): Promise<MemberFolder[]> {
  return Promise.all(tails.map((tail, at) => memberAt(path.join(root, `${at + 1}`), at + 1, tail)));
}

export const inspectAll = (members: readonly MemberFolder[]) =>
  inspect(members.map(({ dataDir }) => dataDir));

export function addLog(member: MemberFolder, bytes: Buffer): void {
  fs.writeFileSync(fileOf(member, `log.${(lastOf(member) + 1n).toString(16)}`), bytes);
}
