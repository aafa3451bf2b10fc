import type { Explained } from '@/lib/base/localized-text';
import { weakTlsCode } from '@/lib/base/weak-tls';
import type { DialFault, MovedName } from '@/lib/client/dial-fault';
import { isHopError } from '@/lib/connect/tunnel/hop-error';
import { isClientCertificateError, type WordError } from '@/lib/services/core/four-letter/send';

export type Silence =
  /** A jump host or proxy is failing, so the member's state is unknown. */
  | 'hop'
  /** No process listens on its port. */
  | 'refused'
  /** Its address does not respond. */
  | 'unreachable'
  /** A process accepts connections but does not reply. */
  | 'hangs'
  /** Its host name now resolves to another address, where nothing answers. The member may still be running. */
  | 'moved'
  /** Its host name does not resolve. */
  | 'noAddress'
  | 'noRoute'
  /** The console does not trust its certificate. */
  | 'certificate'
  /** It does not accept the console's certificate. */
  | 'ownCertificate'
  /** Node refuses its key or its certificate's signature. */
  | 'weakTls'
  /** The TLS handshake fails for another reason, such as no common protocol version. */
  | 'handshake'
  /** The reply does not come from ZooKeeper. */
  | 'foreign';

const byCode: Readonly<Record<string, Silence>> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'noAddress',
  EAI_AGAIN: 'noAddress',
  EHOSTUNREACH: 'noRoute',
  ENETUNREACH: 'noRoute',
};

const unconnectable: ReadonlySet<Silence | undefined> = new Set<Silence>([
  'hop',
  'refused',
  'moved',
  'noAddress',
  'noRoute',
]);

/** Whether new connections cannot reach a member. It may still be running and have older connections. */
export const isUnconnectable = ({ silence }: { readonly silence?: Silence | undefined }): boolean =>
  unconnectable.has(silence);

export interface Silent {
  readonly silence: Silence;
  readonly moved: MovedName | undefined;
  readonly hop?: Explained;
}

export function silenceOf({ kind, accepted, cause }: WordError): Silent {
  if (isHopError(cause)) return { silence: 'hop', moved: undefined, hop: cause.explained };
  // An established connection can also fail, with an error that has only a code.
  const { code = '', step, moved } = (cause ?? {}) as Partial<DialFault>;
  const silence = (): Silence => {
    if (kind === 'foreign') return 'foreign';
    if (moved) return 'moved';
    if (kind === 'timeout') return accepted ? 'hangs' : 'unreachable';
    if (code === weakTlsCode) return 'weakTls';
    if (step === 'certificate') return 'certificate';
    if (isClientCertificateError(code)) return 'ownCertificate';
    return byCode[code] ?? (code.startsWith('ERR_SSL_') ? 'handshake' : 'unreachable');
  };
  return { silence: silence(), moved: moved ?? undefined };
}
