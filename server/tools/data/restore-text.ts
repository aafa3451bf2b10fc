import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';
import type { LeftOut, Tally } from './restore-plan';

export type Found =
  | LeftOut
  | 'create'
  | 'parent'
  | 'same'
  | 'hidden'
  | 'differs'
  | 'ofSession'
  | 'unread'
  | 'excluded';
export type Done = 'created' | 'replaced' | 'same' | 'hidden' | 'differs' | 'failed';

const number = (value: number): string => value.toLocaleString('en');

const skippedTexts: readonly (readonly [Found, string])[] = [
  ['ephemeral', 'ephemerals, which end with their sessions'],
  ['aclHidden', 'with an ACL whose digests the backup could not read (--new-acl)'],
  ['below', 'below one that is left out'],
  ['system', "ZooKeeper's own"],
  ['unread', 'that the backup could not read'],
  ['excluded', 'excluded from the backup'],
];

export function printPlan(found: Tally<Found>, overwrite: boolean, out: LineOutput): void {
  const named = (kind: Found, text: string): void => {
    if (found.of(kind) > 0) out.line(`  ${number(found.of(kind))} ${text}: ${found.names(kind)}`);
  };
  out.line(`  ${number(found.of('create'))} to create, ${number(found.of('same'))} unchanged`);
  named('parent', 'missing above the saved paths, and created open unless a znode above is protected');
  named('differs', overwrite ? 'to replace' : 'with a different value or ACL');
  named('hidden', 'that exist and may not be read, so their values are not compared (--auth)');
  named('ofSession', 'blocked by an existing ephemeral znode');
  for (const [kind, text] of skippedTexts) named(kind, `left out, ${text}`);
  out.line('  Versions, zxids and times are not restored.');
}

export const incompleteText = (count: number): string =>
  `The backup is incomplete: it lacks ${counted(count, 'znode')}, or the digests of their ACLs.`;

const failureTexts: Readonly<Record<string, string>> = {
  UNIMPLEMENTED: 'the members do not support containers or TTLs (zookeeper.extendedTypesEnabled)',
  NOAUTH: 'the credentials may not create or change them (--auth)',
  NONODE: 'their parent could not be created',
  INVALIDACL: 'the members do not accept their ACLs',
  QUOTAEXCEEDED: 'a quota does not allow them',
  BADVERSION: 'others changed them meanwhile',
};

export function printResult(done: Tally<Done>, failures: Tally<string>, out: LineOutput): void {
  const counts = (['created', 'replaced'] as const).map((kind) => `${number(done.of(kind))} ${kind}`);
  out.line(`${counts.join(', ')}, ${number(done.of('same'))} unchanged`);
  if (done.of('hidden') > 0)
    out.line(`${number(done.of('hidden'))} existed and could not be compared: ${done.names('hidden')}`);
  for (const code of failures.kinds())
    out.line(`${number(failures.of(code))} failed: ${failureTexts[code] ?? code}: ${failures.names(code)}`);
  if (done.of('differs') > 0)
    out.line(
      `${number(done.of('differs'))} were created by other clients during the restore: ${done.names('differs')}`,
    );
}
