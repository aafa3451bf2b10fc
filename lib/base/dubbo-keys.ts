import { percentDecoded } from './url-names';

/** Reads Dubbo's service keys, such as `gray/com.example.StockService:1.0.0`, alone or in an error message. */

export interface ServiceKey {
  /** The interface. */
  readonly name: string;
  /** Empty if it is unset. */
  readonly version: string;
  readonly group: string;
}

/** What a consumer asked for. Only an error message has more than the key. */
export interface ServiceRequest extends ServiceKey {
  readonly protocol: string;
  /** The consumer's version of Dubbo. */
  readonly release: string;
  readonly application: string;
}

export const keyPartMax = 300;
/** A pasted stack trace has the message in one of its first causes. */
const textMax = 100_000;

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
    application: '',
  };
}

/** Dubbo also logs the interface alone, in an earlier sentence. Only these places have the version and the group. */
const keyInError =
  /No provider available (?:for the service|from registry .{0,2000}?for service) (\S+?)(?=[.,]?(?:\s|\\n|"|$))|Forbid consumer \S+ access service (\S+)/is;

function requestOfError(text: string): ServiceRequest | null {
  const found = keyInError.exec(text);
  const request = found && requestOfKey(found[1] ?? found[2]!);
  if (request === null) return null;
  const rest = text.slice(found!.index);
  const release = /\bdubbo version (\d{1,3}(?:\.\d{1,3}){1,3})/i.exec(rest)?.[1] ?? '';
  // A failed start check prints the consumer's URL.
  const url = / from the url [^\s?]*\?(\S*)/.exec(rest)?.[1]?.split('&') ?? [];
  const parameter = (name: string): string =>
    url.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1, keyPartMax) ?? '';
  return {
    ...request,
    protocol: parameter('protocol') || request.protocol,
    release,
    application: parameter('application'),
  };
}

/** Returns null for other text, and for an interface alone, which asks for no particular version. */
export function requestIn(pasted: string): ServiceRequest | null {
  const text = pasted.slice(0, textMax).trim();
  const key = /[/:]/.test(text) ? requestOfKey(text) : null;
  // With more slashes, it is a path.
  return key !== null && isClassName(key.name) && !key.group.includes('/') ? key : requestOfError(text);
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
