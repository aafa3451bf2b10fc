import { typeName } from './encryption';
import {
  KerberosError,
  sanitizePeerText,
  formatKerberosSpan,
  formatKerberosTime,
  type KerberosReason,
} from './error';
import type { KdcError } from './messages';
import { formatPrincipal, type Principal } from './principal';

/** Converts KDC error codes to messages that describe the request. */

export const kdcCodes = {
  preauthenticationFailed: 24,
  preauthenticationRequired: 25,
  unavailable: 29,
  tooLongForUdp: 52,
} as const;

export interface KdcRequestContext {
  readonly client: Principal;
  readonly service: Principal;
  readonly types: readonly number[];
  /** The local time in epoch seconds. */
  readonly now: number;
  /** The source of the key, such as `the keytab FILE, which has version 2`. */
  readonly secret: string;
}

type Text = (asked: {
  readonly [Key in 'client' | 'service' | 'realm' | 'types' | 'secret']: string;
}) => string;

const known: Readonly<Record<number, readonly [KerberosReason, Text]>> = {
  1: ['expired', ({ client }) => `the entry of ${client} in the KDC has expired`],
  2: ['expired', ({ service }) => `the entry of ${service} in the KDC has expired`],
  6: ['unknownClient', ({ client, realm }) => `the KDC of ${realm} does not know ${client}`],
  7: ['unknownService', ({ service, realm }) => `the KDC of ${realm} has no service ${service}`],
  12: [
    'refused',
    ({ client, service }) => `the KDC's policy does not let ${client} have a ticket for ${service}`,
  ],
  14: ['encryptionType', ({ types }) => `the KDC has no key of the types ${types}`],
  18: ['refused', ({ client }) => `${client} is locked`],
  23: ['expired', ({ client }) => `the password of ${client} has expired`],
  24: [
    'wrongKey',
    ({ client, secret }) => `the key of ${client} in the KDC does not match the one in ${secret}`,
  ],
  31: ['wrongKey', ({ client }) => `the KDC cannot read what ${client} sent, because its key changed`],
  32: ['expired', ({ client }) => `the ticket of ${client} has expired`],
  33: ['clock', ({ client }) => `the ticket of ${client} is not valid yet`],
  68: ['refused', ({ client, realm }) => `${client} does not belong to the realm ${realm}`],
};

export function kerberosErrorFromKdc(
  error: KdcError,
  asked: KdcRequestContext,
  realm: string,
): KerberosError {
  const { code, time } = error;
  if (code === 37) {
    const ahead = asked.now - time;
    const direction = ahead > 0 ? 'ahead of' : 'behind';
    const clocks = `${formatKerberosTime(asked.now)} here, ${formatKerberosTime(time)} there`;
    const message = `this machine's clock is ${formatKerberosSpan(ahead)} ${direction} the KDC's (${clocks})`;
    return new KerberosError(message, 'clock', code);
  }
  const texts = {
    client: formatPrincipal(asked.client),
    service: formatPrincipal(asked.service),
    realm,
    types: asked.types.map(typeName).join(', '),
    secret: asked.secret,
  };
  const [reason, text] = known[code] ?? [
    'refused',
    () => `the KDC of ${realm} rejected the request with error ${code}`,
  ];
  const detail = error.text === '' ? '' : ` (it says ${sanitizePeerText(error.text)})`;
  return new KerberosError(`${text(texts)}${detail}`, reason, code);
}
