import {
  isClassName,
  keyPartMax,
  requestOfKey,
  type ServiceRequest,
} from '@/lib/api/applications/dubbo-keys';

/** Finds what a consumer asked for in pasted text: Dubbo's error as a log has it, or a key alone. */

/** A pasted stack trace has the message in one of its first causes. */
const textMax = 100_000;

// oxlint-disable-next-line no-control-regex -- the colours of a terminal
const colours = /(?:\u001B|\\u001[bB])?\[[\d;]{1,12}m/g;

/** JSON logs can escape slashes and `&`. */
const cleaned = (pasted: string): string =>
  pasted.slice(0, textMax).replace(colours, '').replaceAll('\\/', '/').replaceAll('\\u0026', '&').trim();

/** A version ends before Chinese text. `${version}` is a property that was not resolved. */
const key = String.raw`(?:[\p{L}\w.,*+@$\{\}\-]{1,300}/)?[A-Za-z_$][\w$.\-]{0,299}(?::(?:[\w.,*+@$\{\}\-]{1,300}|\p{L}[\p{L}\w.\-]{0,299})){0,2}`;
/** Dubbo also logs the interface alone, after "of the service" or "in the service". Only these places have the whole key. */
const keyInError = new RegExp(String.raw`\b(?:for (?:the )?service |serviceKey=)(${key})`, 'u');
const nameInError = /\bservice (?:\S{1,300}\/)?((?:[\w$]+\.)+[A-Z][\w$]*)/;

function requestOfError(text: string): ServiceRequest | null {
  const found = keyInError.exec(text);
  const request = found && requestOfKey(found[1]!.replace(/[.,]+$/, ''));
  if (request === null) return null;
  const rest = text.slice(found!.index + found![0].length);
  const isDubbos = isClassName(request.name) || text.includes('No provider available');
  // The line may have been cut before its version.
  if (!isDubbos || (rest === '' && request.version === '')) return null;
  // A failed start check prints the consumer's URL.
  const url = /^ from the url [^\s?]*\?(\S*)/.exec(rest)?.[1]?.split('&') ?? [];
  const parameter = (name: string): string =>
    url.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1, keyPartMax) ?? '';
  return {
    ...request,
    protocol: parameter('protocol') || request.protocol,
    release: /\bdubbo version (\d{1,3}(?:\.\d{1,3}){1,3})/.exec(rest)?.[1] ?? '',
    host: / (?:on|to) (?:the )?consumer ([\w.:-]{1,100}) /.exec(rest)?.[1] ?? '',
    application: parameter('application'),
    providedBy: parameter('provided-by'),
  };
}

/** Returns null for other text, and for an interface alone, which asks for no particular version. */
export function requestIn(pasted: string): ServiceRequest | null {
  const text = cleaned(pasted);
  const bare = text.replace(/^["'`“]|["'`”]?[.,;，。]?$/g, '');
  const request = /[/:]/.test(bare) ? requestOfKey(bare) : null;
  // The page shows a key without its package. With more slashes, it is a path.
  const isKey = request !== null && isClassName(`a.${request.name}`) && !request.group.includes('/');
  return isKey ? request : requestOfError(text);
}

/** For a message without a key, such as a cut line or that of Dubbo 2.5. */
export const interfaceIn = (pasted: string): string | null => nameInError.exec(cleaned(pasted))?.[1] ?? null;
