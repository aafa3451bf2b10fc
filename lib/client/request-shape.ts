import type { JuteReader } from '@/lib/jute/reader';
import type { Op } from '@/lib/protocol/ops';
import type { Knowledge } from './capabilities';

/** A fallback request for a member that may not support an operation. */
export interface Replacement<T> {
  readonly op: Op;
  readonly body: Uint8Array | null;
  readonly read: (body: JuteReader) => T;
}

export type Knows = (op: Op) => Knowledge;

export interface RequestShape<T> {
  readonly op: Op;
  readonly path: string;
  readonly body: Uint8Array | null;
  readonly read: (body: JuteReader) => T;
  /** Returns a fallback, or null to send the request unchanged. May throw UNIMPLEMENTED. */
  readonly replace?: (knows: Knows) => Replacement<T> | null;
  /** Whether `onRefused` learns of a NOAUTH. By default, it does for reads. */
  readonly reportsRefusal?: boolean;
  /** Called synchronously when the reply arrives, before any later event of the connection. */
  readonly onAnswer?: (err: number) => void;
}
