import type { Explained, LocalizedText } from '@/lib/base/localized-text';
import { DialFault, isDialFault } from '@/lib/client/dial-fault';
import { type Arguments, explanation, localize, localizeKey, type ServerTexts } from '@/lib/i18n/localize';

/** A failure of a jump host or proxy. It does not imply that the members behind it are down. */

type Texts = ServerTexts['tunnel'];

export interface NamedHop {
  readonly kind: keyof Texts['hops'];
  /** `ops@bastion:22` */
  readonly label: string;
}

export type HopError = DialFault & { readonly explained: Explained };

/** The cause becomes the error's `code`. */
export function hopError<Cause extends keyof Texts['is']>(
  { kind, label }: NamedHop,
  cause: Cause,
  ...[facts]: Arguments<`${Texts['is'][Cause]} ${Texts['next'][Cause]}`, 'hop'>
): HopError {
  const values: { hop: LocalizedText; line?: string } = {
    ...facts,
    hop: localize(`tunnel.hops.${kind}`, { label }),
  };
  const explained = {
    is: localizeKey(`tunnel.is.${cause}`, values),
    next: localizeKey(`tunnel.next.${cause}`, values),
    ...(values.line !== undefined && { line: values.line }),
  };
  return Object.assign(new DialFault(explanation(explained).en, 'hop', cause, null, null, {}), { explained });
}

export const isHopError = (error: unknown): error is HopError => isDialFault(error) && error.step === 'hop';

/** Converts a failure to connect to the hop. An error of an earlier hop is returned unchanged. */
export function toHopError(hop: NamedHop, error: unknown): HopError {
  if (isHopError(error)) return error;
  const { code, message, name } = error as NodeJS.ErrnoException;
  if (code === 'ECONNREFUSED') return hopError(hop, 'refused');
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return hopError(hop, 'noAddress');
  if (code === 'ETIMEDOUT' || name === 'AbortError') return hopError(hop, 'silent');
  return hopError(hop, 'unreachable', { why: message });
}

/** Maps the messages of sshd and SOCKS proxies to Node's error codes. */
const codes: readonly (readonly [RegExp, string])[] = [
  [/refused/i, 'ECONNREFUSED'],
  [/not known|no address|nodename|does not resolve/i, 'ENOTFOUND'],
  [/name resolution|try again/i, 'EAI_AGAIN'],
  [/no route|unreachable/i, 'EHOSTUNREACH'],
  [/timed out|expired/i, 'ETIMEDOUT'],
];

/** The hop works, but it could not connect to the target. */
export function targetError({ label }: NamedHop, reason: string): DialFault {
  const code = codes.find(([words]) => words.test(reason))?.[1] ?? '';
  const step = code === 'ENOTFOUND' || code === 'EAI_AGAIN' ? 'name' : 'connection';
  return new DialFault(`${reason.slice(0, 200)}, through ${label}`, step, code, `through ${label}`, null, {});
}
