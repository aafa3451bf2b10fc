/** A registered server or client, as the Children table shows it. */

type Kind = 'dubboProvider' | 'dubboConsumer' | 'discovery' | 'kafkaBroker';

export interface RegisteredInstance {
  readonly kind: Kind;
  /** Empty if the registration names none. */
  readonly address: string;
  /** The time that the instance reports, in epoch milliseconds. */
  readonly since: number | null;
  /** Only the fields that the registration has, such as `weight` or `rack`. */
  readonly fields: Readonly<Record<string, string>>;
}

const fieldCharactersMax = 500;
/** The last millisecond of the year 9999. */
const timeMax = 253_402_300_799_999;

export function registeredInstance(
  kind: Kind,
  address: string,
  since: number | null,
  fields: Readonly<Record<string, string | null>>,
): RegisteredInstance {
  const cut = (text: string): string =>
    text.length > fieldCharactersMax ? `${text.slice(0, fieldCharactersMax)}…` : text;
  return {
    kind,
    address: cut(address),
    since: since !== null && Number.isInteger(since) && since > 0 && since <= timeMax ? since : null,
    fields: Object.fromEntries(
      Object.entries(fields).flatMap(([name, text]) => (text ? [[name, cut(text)]] : [])),
    ),
  };
}

/** An IPv6 address needs brackets before a port. */
export function hostWithPort(host: string, port: number | null): string {
  if (port === null) return host;
  return `${host.includes(':') && !host.startsWith('[') ? `[${host}]` : host}:${port}`;
}
