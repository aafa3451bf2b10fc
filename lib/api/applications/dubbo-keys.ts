import { percentDecoded } from '@/lib/base/url-names';

/** Reads Dubbo's service keys, such as `gray/com.example.StockService:1.0.0`, and the paths of their providers. */

export interface ServiceKey {
  /** The interface. */
  readonly name: string;
  /** Empty if it is unset. */
  readonly version: string;
  readonly group: string;
}

/** What an error message can say about its consumer. `release` is its version of Dubbo. */
export const consumerFields = ['protocol', 'release', 'host', 'application', 'providedBy'] as const;
export type ConsumerFields = Readonly<Record<(typeof consumerFields)[number], string>>;

export interface ServiceRequest extends ServiceKey, ConsumerFields {}

export const keyPartMax = 300;

const keyPattern =
  /^(?:([^\s:]{1,300})\/)?([\p{L}_$][\p{L}\d_$.-]{0,299})(?::([^\s:/]{0,300}))?(?::([^\s:/]{0,300}))?$/u;
const className = /^(?:[\p{L}_$][\p{L}\d_$]*\.)+[A-Z][\p{L}\d_$]*$/u;
const protocols = ['dubbo', 'tri', 'rest', 'grpc', 'http', 'hessian', 'injvm'];

export const isClassName = (name: string): boolean => className.test(name);

export const keyTextOf = ({ name, version, group }: ServiceKey): string =>
  `${group === '' ? '' : `${group}/`}${name}${version === '' ? '' : `:${version}`}`;

/** Without the package, because the group and the version are the point. */
export const shortKeyOf = (key: ServiceKey): string =>
  keyTextOf({ ...key, name: key.name.slice(key.name.lastIndexOf('.') + 1) });

/** A third part is a protocol in Dubbo's logs, and a group in the names of its rules. */
export function requestOfKey(text: string): ServiceRequest | null {
  const [, group, name, version = '', third = ''] = keyPattern.exec(text) ?? [];
  if (name === undefined) return null;
  const isProtocol = group !== undefined || protocols.includes(third);
  return {
    name,
    version,
    group: group ?? (isProtocol ? '' : third),
    protocol: isProtocol ? third : '',
    release: '',
    host: '',
    application: '',
    providedBy: '',
  };
}

/** The name of an interface's znode is encoded, as in `shop.Outer%24Inner`. Its name in `mapping` is not. */
export const providersPathOf = (root: string, name: string): string =>
  `${root === '/' ? '' : root}/${encodeURIComponent(name)}/providers`;

/** Returns the registry and the interface, if the path can be a list of providers. */
export function serviceOfProviders(path: string): { readonly root: string; readonly name: string } | null {
  const [, root, name] = /^(.*)\/([^/]+)\/providers$/s.exec(path) ?? [];
  return name === undefined ? null : { root: root || '/', name: percentDecoded(name) ?? name };
}

/** The path alone suggests Dubbo. */
export const isProvidersOfClass = (path: string): boolean =>
  isClassName(serviceOfProviders(path)?.name ?? '');
