import type { Explained } from '@/lib/base/words';
import type { DialFault, MovedName } from '@/lib/client/dial-fault';
import { isHopFault } from '@/lib/connect/tunnel/hop-fault';
import { isOwnCertificate, type AskFault } from '../four-letter/ask';

/** How a member did not answer. */
export type Silence =
  /** A jump host or proxy fails. Nothing is known about the member. */
  | 'hop'
  /** No process listens at its port. */
  | 'refused'
  /** Nothing comes back from its address. */
  | 'unreachable'
  /** A process accepts connections and says nothing. */
  | 'hangs'
  /** Its host name leads elsewhere than when it last answered, and nothing answers there. The member may run. */
  | 'moved'
  /** Its host name leads to no address. */
  | 'noAddress'
  | 'noRoute'
  /** The console does not trust its certificate. */
  | 'certificate'
  /** It does not accept the console's certificate. */
  | 'ownCertificate'
  /** Something that is no ZooKeeper answers. */
  | 'foreign';

const byCode: Readonly<Record<string, Silence>> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'noAddress',
  EAI_AGAIN: 'noAddress',
  EHOSTUNREACH: 'noRoute',
  ENETUNREACH: 'noRoute',
};

const withoutWay: ReadonlySet<Silence | undefined> = new Set<Silence>([
  'hop',
  'refused',
  'moved',
  'noAddress',
  'noRoute',
]);

/** Whether no new connection reaches a member, which may run and still have older connections. */
export const lacksWay = ({ silence }: { readonly silence?: Silence | undefined }): boolean =>
  withoutWay.has(silence);

export interface Silent {
  readonly silence: Silence;
  readonly moved: MovedName | undefined;
  readonly hop?: Explained;
}

export function silenceOf({ kind, accepted, cause }: AskFault): Silent {
  if (isHopFault(cause)) return { silence: 'hop', moved: undefined, hop: cause.explained };
  // An open connection may also end with an error, which has only a code.
  const { code = '', step, moved } = (cause ?? {}) as Partial<DialFault>;
  const silence = (): Silence => {
    if (kind === 'foreign') return 'foreign';
    if (moved) return 'moved';
    if (kind === 'timeout') return accepted ? 'hangs' : 'unreachable';
    if (step === 'certificate') return 'certificate';
    return isOwnCertificate(code) ? 'ownCertificate' : (byCode[code] ?? 'unreachable');
  };
  return { silence: silence(), moved: moved ?? undefined };
}
