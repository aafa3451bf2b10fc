import { application, field, flags, integer, octets, sequence, text, time } from '@/lib/sasl/kerberos/der';
import { randomKey, seal, type Key } from '@/lib/sasl/kerberos/encryption';
import type { KeytabEntry } from '@/lib/sasl/kerberos/keytab';
import { sealedRecord } from '@/lib/sasl/kerberos/messages';
import { parsePrincipal, type Principal } from '@/lib/sasl/kerberos/principal';
import type { Credential } from '@/lib/sasl/kerberos/ticket-cache';

/** Builds tickets as a KDC does, for testing the code that accepts them. */

export const principal = (name: string): Principal => parsePrincipal(name, 'EXAMPLE.COM')!;

const nameRecord = ({ names }: Principal): Buffer =>
  sequence(field(0, integer(1)), field(1, sequence(...names.map(text))));

export interface TicketParts {
  readonly client?: string;
  readonly service?: string;
  /** The service's keytab entry, whose key encrypts the ticket. */
  readonly entry: KeytabEntry;
  readonly startTime?: number;
  readonly endTime?: number;
}

export const entryOf = (name: string, keyVersion = 1, key: Key = randomKey(18)): KeytabEntry => ({
  principal: principal(name),
  keyVersion,
  key,
  addedAt: 0,
});

export function ticketOf(parts: TicketParts): Credential {
  const now = Math.floor(Date.now() / 1000);
  const { entry, startTime = now - 60, endTime = now + 600 } = parts;
  const client = principal(parts.client ?? 'ann');
  const service = parts.service === undefined ? entry.principal : principal(parts.service);
  const key = randomKey(entry.key.type);
  const content = application(
    3,
    sequence(
      field(0, flags(0)),
      field(1, sequence(field(0, integer(key.type)), field(1, octets(key.value)))),
      field(2, text(client.realm)),
      field(3, nameRecord(client)),
      field(4, sequence(field(0, integer(1)), field(1, octets(Buffer.alloc(0))))),
      field(5, time(startTime)),
      field(7, time(endTime)),
    ),
  );
  const sealed = { type: entry.key.type, keyVersion: entry.keyVersion, cipher: seal(entry.key, 2, content) };
  const ticket = application(
    1,
    sequence(
      field(0, integer(5)),
      field(1, text(service.realm)),
      field(2, nameRecord(service)),
      field(3, sealedRecord(sealed)),
    ),
  );
  return { client, service, key, startTime, endTime, renewTill: null, flags: 0, ticket };
}
