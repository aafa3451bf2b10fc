import type { ApplicationDifference } from '@/lib/api/watch-differences';
import { registeredName } from '@/lib/api/applications/registered-name';
import { urlOfName } from '@/lib/base/url-names';
import { dubboInstanceOf } from '@/lib/lenses/dubbo/instance';
import { instanceOfValue } from '@/lib/lenses/value-instance';
import { fieldsOf, jsonOf, textOf } from '@/lib/lenses/values';
import { nodeName, parentPath } from '@/lib/protocol/path';

/** Reads which instance of which application a znode announces. Pure. */

export interface Registration {
  readonly unit: ApplicationDifference['unit'];
  /** The folder of the whole registry. Applications of one name in two registries are not the same. */
  readonly registry: string;
  /** Its name, or the path of the folder if the system names none. */
  readonly application: string;
  /** An id, if the address is unknown. */
  readonly address: string;
  readonly folder: string;
  /** Dubbo's service key, or an empty string. */
  readonly service: string;
  /** Null if its value is hidden or unknown. */
  readonly parameters: ReadonlyMap<string, string> | null;
}

const above = (path: string): string => (path === '/' ? path : parentPath(path));

/** Takes a provider or consumer of Dubbo. */
export function urlRegistration(path: string): Registration | null {
  const folder = above(path);
  const name = nodeName(path);
  const instance = dubboInstanceOf(folder, name);
  if (instance === null) return null;
  const { application, group, version, protocol = '' } = instance.fields;
  const parameters = new Map(urlOfName(name)?.parameters);
  const type = parameters.get('interface') ?? nodeName(above(folder));
  return {
    unit: instance.kind === 'dubboConsumer' ? 'consumers' : 'providers',
    registry: above(above(folder)),
    application: application ?? type,
    address: instance.address,
    folder,
    service: `${group === undefined ? '' : `${group}/`}${type}${version === undefined ? '' : `:${version}`}`,
    parameters: parameters.set('protocol', protocol),
  };
}

/** Returns the metadata of Dubbo and Spring Cloud, or another payload as a whole. */
function payloadOf(text: string): [string, string][] {
  const { payload = null, enabled } = fieldsOf(jsonOf(text)) ?? {};
  const fields = fieldsOf(fieldsOf(payload)?.['metadata']) ?? fieldsOf(payload) ?? { payload };
  return Object.entries({ ...fields, ...(enabled === false && { enabled }) }).flatMap(([key, value]) =>
    value === null ? [] : [[key, textOf(value) ?? JSON.stringify(value)]],
  );
}

/** Takes any other registration. `text` is its value, or null if that is hidden or unknown. */
export function valueRegistration(
  path: string,
  isEphemeral: boolean,
  text: string | null,
): Registration | null {
  const folder = above(path);
  const instance = text === null ? null : instanceOfValue(path, text);
  const place = { registry: above(folder), folder, service: '' };
  if (instance?.kind === 'discovery') {
    const address = instance.address || nodeName(path);
    return {
      ...place,
      unit: 'instances',
      application: nodeName(folder),
      address,
      parameters: new Map(payloadOf(text!)),
    };
  }
  const named = registeredName(path, isEphemeral);
  if (named === null) return null;
  const isBroker = folder.endsWith('/brokers/ids');
  const parameters = instance && new Map([...Object.entries(instance.fields), ['address', instance.address]]);
  return {
    ...place,
    unit: isBroker ? 'brokers' : 'instances',
    application: folder,
    address: named.name,
    parameters,
  };
}

/** Dubbo rewrites these at each start, with the parameters that its registrations have too. */
export const isDubboMetadata = (path: string): boolean =>
  /\/metadata\/(?:[\w$]+\.[\w$.]+(?:\/|$)|[^/]+\/[\da-f]{32}$)/.test(path);

/** Whether the znode only supports the registrations in these folders: it is their parent, or belongs to their interface. */
export function isFolderOf(folders: ReadonlySet<string>, path: string): boolean {
  const type = path
    .replace(/\/(providers|consumers|configurators|routers)$/, '')
    .replace(/\/mapping(\/[^/]+)$/, '$1');
  return folders.has(path) || folders.has(`${type}/providers`) || folders.has(`${type}/consumers`);
}
