import { nodeName, parentPath } from '@/lib/protocol/path';
import { hostWithPort, registeredInstance, type RegisteredInstance } from '../instance';
import type { Znode } from '../lens';
import { createdAt, fieldsOf, jsonOf, numberOf, textOf, utf8Text, type Fields } from '../values';

/**
 * Curator's ServiceDiscovery: `<base>/<service>/<id>`, with JSON that repeats both names. Dubbo and Spring Cloud use it
 * too, even with the same base. The payload identifies them.
 */

export type Flavour = 'curator' | 'dubbo' | 'springcloud';

const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;
const hostAndPort = /^[\w.[\]:-]+:\d{1,5}$/;

/** Instance ids are UUIDs by default. Dubbo uses addresses. */
export const looksLikeInstances = (names: readonly string[]): boolean =>
  names.length > 0 && names.every((name) => uuid.test(name) || hostAndPort.test(name));

/** The value of an instance repeats the last two names of its path. */
const isInstanceAt = (path: string, fields: Fields): boolean =>
  fields['id'] === nodeName(path) &&
  fields['name'] === nodeName(parentPath(path)) &&
  fields['registrationTimeUTC'] !== undefined;

/** Recognises an instance with any id. */
export const rootOfInstance =
  (flavour: Flavour) =>
  (leaf: Znode): string | null => {
    const text = utf8Text(leaf);
    const fields = text.includes('registrationTimeUTC') ? fieldsOf(jsonOf(text)) : null;
    const service = parentPath(leaf.path);
    return fields !== null &&
      service !== '/' &&
      isInstanceAt(leaf.path, fields) &&
      flavourOf(fields['payload']) === flavour
      ? parentPath(service)
      : null;
  };

function flavourOf(payload: unknown): Flavour {
  const fields = fieldsOf(payload);
  const type = textOf(fields?.['@class']) ?? '';
  const metadata = fieldsOf(fields?.['metadata']);
  if (
    type.startsWith('org.apache.dubbo') ||
    Object.keys(metadata ?? {}).some((key) => key.startsWith('dubbo.'))
  )
    return 'dubbo';
  return type.startsWith('org.springframework.cloud') ? 'springcloud' : 'curator';
}

const metadataOf = (fields: Fields): Fields => fieldsOf(fieldsOf(fields['payload'])?.['metadata']) ?? {};

function addressOf(fields: Fields): string {
  const port = numberOf(fields['port']) ?? numberOf(fields['sslPort']);
  return hostWithPort(textOf(fields['address']) ?? '', port);
}

/** An application that exports no service has the revision `0`. */
export function dubboMetadataOf(fields: Fields): { readonly revision: string; readonly endpoints: string } {
  const metadata = metadataOf(fields);
  const revision = textOf(metadata['dubbo.metadata.revision']) ?? '';
  return { revision: revision === '0' ? '' : revision, endpoints: textOf(metadata['dubbo.endpoints']) ?? '' };
}

const lacksRevision = (fields: Fields): boolean =>
  flavourOf(fields['payload']) === 'dubbo' && dubboMetadataOf(fields).revision === '';

/** Only Spring Cloud writes a status. */
const statusOf = (fields: Fields): string | null =>
  fields['enabled'] === false ? 'disabled' : textOf(metadataOf(fields)['instance_status']);

export function discoveredInstanceOf(path: string, fields: Fields): RegisteredInstance | null {
  if (!isInstanceAt(path, fields)) return null;
  const address = addressOf(fields);
  const metadata = metadataOf(fields);
  return registeredInstance('discovery', address, numberOf(fields['registrationTimeUTC']), {
    id: nodeName(path) === address ? null : nodeName(path),
    sslPort: textOf(fields['sslPort']),
    status: statusOf(fields) ?? (lacksRevision(fields) ? 'no revision' : null),
    zone: textOf(metadata['zone']),
    version: textOf(metadata['version']),
    weight: textOf(metadata['weight']),
  });
}

export interface CuratorInstance {
  readonly service: string;
  readonly path: string;
  readonly flavour: Flavour;
  readonly address: string;
  readonly host: string;
  /** Whether clients skip this instance. */
  readonly isOff: boolean;
  /** Dubbo's consumers skip it. That is normal for an application that only consumes. */
  readonly lacksRevision: boolean;
  /** Curator registers it with an ephemeral znode. Static and permanent instances are persistent by design. */
  readonly isDynamic: boolean;
  readonly since: number;
  readonly session: bigint;
}

/** Returns null if the value is not that of an instance. */
export function instanceOf({ path, stat }: Znode, fields: Fields): CuratorInstance | null {
  if (!isInstanceAt(path, fields)) return null;
  return {
    service: nodeName(parentPath(path)),
    path,
    flavour: flavourOf(fields['payload']),
    isOff: (statusOf(fields) ?? 'UP') !== 'UP',
    lacksRevision: lacksRevision(fields),
    isDynamic: (textOf(fields['serviceType']) ?? 'DYNAMIC').startsWith('DYNAMIC'),
    host: textOf(fields['address']) ?? '',
    address: addressOf(fields),
    since: createdAt(stat),
    session: stat.ephemeralOwner,
  };
}
