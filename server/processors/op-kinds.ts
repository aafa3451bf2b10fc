import { ops } from '@/lib/protocol/ops';

/** How each request type is handled. Types outside the table are unknown. */
export const opKinds = {
  unknown: 0,
  read: 1,
  write: 2,
  /** Answered at once, ahead of outstanding requests. */
  auth: 3,
  sasl: 4,
} as const;

/** A pseudo type that replaces the type of a request that waited too long. */
export const overdueOp = -127;

const offset = 16;
const kinds = new Uint8Array(offset + 128);

/** Operations that clients may not send alone stay unknown: no release can read the txn of a standalone check. */
for (const op of Object.values(ops)) {
  if (op.forClients) kinds[op.code + offset] = op.write ? opKinds.write : opKinds.read;
}
kinds[ops.auth.code + offset] = opKinds.auth;
kinds[ops.sasl.code + offset] = opKinds.sasl;

export function opKind(type: number): number {
  return kinds[type + offset] ?? opKinds.unknown;
}

const shortNames: string[] = Array.from(kinds, () => 'NA');
for (const op of Object.values(ops)) shortNames[op.code + offset] = op.cons;

/** Returns the abbreviation that `cons` shows for an operation. */
export function shortName(type: number): string {
  return shortNames[type + offset] ?? 'NA';
}
