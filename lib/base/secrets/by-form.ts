import { matchesIn, nextIndex, type Range, type Scan } from './scan';

/** Finds the secrets that have no name: credentials in URLs, private keys, and other well-known forms. */

/** The first group is the secret. Each repetition is bounded, or cannot start again inside itself. */
const forms: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['private key', /-----BEGIN [A-Z\d ]{0,30}PRIVATE KEY(?: BLOCK)?-----([^]*?)(?=-----END |$)/dg],
  ['password', /jdbc:oracle:\w{1,10}:[^\s/@:]{1,200}\/("[^"\r\n]{1,200}"|[^\s"]{1,200})@/dgi],
  // Go's address of MySQL, and others without a scheme.
  [
    'password',
    /(?<![^\s="',])(?!jdbc:)[\w.-]{1,100}:(?!\/\/)([^\s"',]{1,200})@(?:tcp\(|unix\(|(?!sha\d+:)[\w.-]{1,200}:\d)/dg,
  ],
  ['password', /\b(?:IDENTIFIED (?:WITH \w{1,40} )?BY|PASSWORD) '([^'\r\n]{1,200})'/dgi],
  ['password', /\bdigest:[^\s:]{1,200}:([\w+/]{27,}=*|…)/dg],
  // The login of ZooKeeper's clients, and that of Kafka's schema registry.
  ['password', /\b(?:digest|user.?info)["']? ?[=:] ?["']?(?!sha|md5)[\w.@-]{1,100}:([^\s"',]+)/dgi],
  // ShardingSphere's users that may connect from any host.
  ['password', /(?<![\w.-])[\w.-]{1,100}@(?:[\d.]{0,15}%)?:([^\s"',]+)/dg],
  // Command lines.
  ['password', /\b(?:redis-cli\b[^\r\n]{0,200}? -a|sshpass -p) ['"]?([^\s"'\\]+)/dg],
  ['password', /\bmysql\w{0,10} [^\r\n]{0,200}?(?<= )-p['"]?([^\s"'\\]+)/dg],
  ['password', /\bcurl\b[^\r\n]{0,200}? (?:-u|--user) ['"]?[^\s:]{1,100}:([^\s"'\\]+)/dg],
  // A note such as `账号 admin 密码 x`.
  ['password', /(?:密码|口令)(?: |是 ?|为 ?)([^\s\p{Script=Han}，。；]{4,}|…)/dgu],
  ['token', /\bBearer ((?=[a-z]{0,200}[\d._-])[\w.~+/=-]{8,}|…)/dgi],
  ['token', /(?<![\w-])(eyJ[\w-]{8,}\.eyJ[\w-]{8,}\.[\w-]*)/dg],
  // Anyone who knows the address of a chat's webhook can post to it.
  [
    'token',
    /(?:hooks\.slack\.com\/services\/|\/bot\/v2\/hook\/|\/webhook\/send\?key=|[?&](?:sig|signature)=)([\w/%+=…-]+)/dgi,
  ],
];

/** A server's JAAS entry lists its users with their passwords. */
const jaasUser = /(?<=\s)(user_[^\s=]{1,200}) ?= ?\\?"([^"\r\n]*?)\\?"/dg;

/** ShardingSphere's other users look like an address of SSH, so they count only in a list with that name. */
const userList = /\busers:|!AUTHORITY/;
const listedUser = /(?<=- ['"]?|[[,] ?['"]?)[\w.-]{1,100}@[\w.-]{1,200}:([^\s"',\]]+)/dg;

const urlEnd = /[\s"<>]|:\/\//g;
const user = /^[^:/?#;[]*:/;
const port = /^\d{1,5}(?:[/?,;]|$)/;
const parameter = /[?&;][\w.-]{1,200}=/g;
/** A user name of this length is a token. */
const tokenLengthMin = 20;

/** `url` is what follows `://`. People do not encode the `@`, `/` or `#` in a password, so it ends at the last `@`. */
function credentialIn(url: string, isRedis: boolean): Range | null {
  const from = user.exec(url)?.[0].length ?? 0;
  const first = url.indexOf('@', from);
  if (from === 0 || port.test(url.slice(from, from + 6))) {
    const name = /^[^:/?#;@]+(?=@)/.exec(url)?.[0] ?? '';
    const isToken = name.length >= tokenLengthMin || name === '…' || (isRedis && name !== '');
    return isToken ? { from: 0, to: name.length } : null;
  }
  if (first >= 0) return { from, to: url.lastIndexOf('@', nextIndex(url, parameter, first)) };
  // Another part of the console has cut the text before the `@`.
  return url.endsWith('…') && !/^\d{0,5}…$/.test(url.slice(from)) ? { from, to: url.length } : null;
}

function findInUrls(scan: Scan): void {
  const { text } = scan;
  for (let at = text.indexOf('://'); at >= 0; at = text.indexOf('://', at + 3)) {
    const start = at + 3;
    const isRedis = /rediss?$/i.test(text.slice(Math.max(0, at - 6), at));
    const range = credentialIn(text.slice(start, nextIndex(text, urlEnd, start)), isRedis);
    if (range !== null) scan.add('password', { from: start + range.from, to: start + range.to });
  }
}

const encodedRun = /[\p{L}\w%.*+~!()…-]+/gu;
const encodedSeparator = /%(?:25){0,3}(?:3[AD]|40)/i;

export function findByForm(scan: Scan): void {
  const { text } = scan;
  findInUrls(scan);
  for (const [name, pattern] of forms)
    for (const { indices } of matchesIn(text, pattern))
      scan.add(name, { from: indices![1]![0], to: indices![1]![1] });
  for (const { 1: name, indices } of text.includes('LoginModule') ? text.matchAll(jaasUser) : [])
    scan.add(name!, { from: indices![2]![0], to: indices![2]![1] });
  for (const { indices } of userList.test(text) ? text.matchAll(listedUser) : [])
    scan.add('password', { from: indices![1]![0], to: indices![1]![1] });
  if (!encodedSeparator.test(text)) return;
  // Dubbo's names are encoded URLs, and a link to such a znode encodes them again.
  for (const { 0: run, index } of text.matchAll(encodedRun))
    if (encodedSeparator.test(run))
      scan.descend(scan.scope, { from: index, to: index + run.length }, 'percent');
}
