/**
 * Decides by its name whether a znode or a field holds a secret. A name is read part by part, so that `jwt.key`,
 * `/jwt/key` and `key` nested in `jwt` get the same answer. In each part, the last word says what it is. Pure.
 */

/** What the names so far say about a value, and about the values below it. */
export interface Scope {
  /** The end of the joined names. */
  readonly name: string;
  readonly lastWord: string;
  /** With `unlessNumber`, a number is taken for a setting, as in `token.refresh=30`. */
  readonly secrecy: 'none' | 'unlessNumber' | 'secret';
  /** `store` is a plural such as `credentials`. The singulars also have settings below them. */
  readonly parent: 'none' | 'token' | 'password' | 'store';
}

export const noScope: Scope = { name: '', lastWord: '', secrecy: 'none', parent: 'none' };

const nameLengthMax = 200;
const setOf = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

const password =
  /(?:password|passwd|passphrase|passcode|pwd|mima|secret|credential|授权码|密码|密碼|口令|密钥|秘钥|私钥|金鑰|密鑰|凭据)(?:hash)?$/;
const store = /(?:password|secret|credential)s$|^creds$/;
const token = /(?:token|令牌|凭证)$/;
const gluedKey = /(?:api|access|secret|private|app|auth|sign|encrypt|aes)keys?$/;
const gluedPass = /^(?:db|store|key|admin|root|user|mysql|redis|smtp|mail|ftp|ssh)(?:pass|pw)$/;
/** These say nothing about the values below them: `auth` mostly has settings. */
const otherSecrets = setOf('pass pw psw pswd requirepass masterauth auth authorization ak sk salt psk');
const keyKinds = setOf(`
  api access secret private priv app auth sign signing signature encrypt encryption decrypt decryption crypto cipher aes des
  rsa sm hmac jwt master license account client server stored shared session ssl tls ssh keystore mch merchant subscription v
  pay alipay partner md wx wechat weixin amap sms`);
/** A word before `token` or `pass` that gives it another meaning. */
const otherMeanings = setOf(`
  max min num total input output prompt completion per initial fencing page proxy first second single multi`);
/** These distinguish one secret from another. */
const qualifiers = setOf(`
  value values val string str text plain raw hash base hex encrypted enc encoded old new current previous next default
  primary secondary backup prod production test dev staging`);
/** These describe a secret, wherever they are. */
const settings = setOf(`
  ttl timeout expire expires expiry expiration validity lifetime age interval period time ms millis seconds minutes hours
  days length len size count limit min max attempts retries iterations strength policy enabled enable disabled required
  type mode algorithm provider class file path dir location version format 长度 策略 有效期`);
/** These describe a single secret. In a store, they can be the name of one. */
const attributes = setOf(`
  url uri endpoint host port name header prefix param parameter field attribute column issuer audience scope pattern regex
  rule rules encoder reset hint label prompt message env ref at store storage cache strategy method serializer deserializer
  converter generator`);
/** As in `password-service`, which is no password. */
const owners = setOf('service server center manager handler validator controller api impl');

const wordPattern = /\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{Lo}+/gu;

function wordsOf(part: string): string[] {
  const spelled = part.replace(
    /pass[_-]?(word|phrase|code|wd)/gi,
    (_, end: string) => `Pass${end.toLowerCase()}`,
  );
  const words = (spelled.match(wordPattern) ?? []).map((word) => word.toLowerCase());
  return words.slice(0, words.findLastIndex((word) => !qualifiers.has(word)) + 1);
}

/** Returns null unless the word names a secret. */
function parentKindOf(word: string, previous: string): Scope['parent'] | null {
  if (store.test(word)) return 'store';
  if (password.test(word)) return 'password';
  if (word === 'code' && /^auth(?:orization)?$/.test(previous)) return 'none';
  if (gluedKey.test(word) || (/^keys?$/.test(word) && keyKinds.has(previous)))
    return word.endsWith('s') ? 'store' : 'token';
  if (otherMeanings.has(previous) && /^(?:tokens?|pass)$/.test(word)) return null;
  if (word === 'tokens') return 'store';
  if (token.test(word)) return 'token';
  return otherSecrets.has(word) || gluedPass.test(word) ? 'none' : null;
}

function withPart(outer: Scope, part: string): Scope {
  const words = wordsOf(part);
  const lastWord = words.at(-1);
  if (lastWord === undefined) return outer;
  const { name, parent } = outer;
  // An access key's id is half of a credential.
  const [word = '', previous = outer.lastWord] = [...words]
    .reverse()
    .slice(lastWord === 'id' && /key.?id$/i.test(part) ? 1 : 0);
  const own = parentKindOf(word, previous);
  if (parent === 'store')
    return { name, lastWord, parent, secrecy: own === null && settings.has(lastWord) ? 'none' : 'secret' };
  if (own !== null) return { name, lastWord, parent: own, secrecy: 'secret' };
  if (settings.has(lastWord) || attributes.has(lastWord)) return { ...noScope, name, lastWord };
  if (parent === 'password') return { name, lastWord, parent, secrecy: 'secret' };
  const isMentioned = !owners.has(lastWord) && words.some((word) => password.test(word) || store.test(word));
  const inherited = parent === 'token' ? 'unlessNumber' : 'none';
  return { name, lastWord, parent: 'none', secrecy: isMentioned ? 'secret' : inherited };
}

/** Java's properties files spell Chinese keys with escapes. */
const unescaped = (name: string): string =>
  name.replace(/\\u([\da-f]{4})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));

/** Returns the scope of a field or a path inside another one. */
export function within(outer: Scope, name: string): Scope {
  const { lastWord, secrecy, parent } = unescaped(name)
    // The login of Kafka's schema registry. Other `userInfo` is no secret.
    .replace(/auth\.user\.info$/, 'password')
    .split(/[./[\]]/)
    .reduce(withPart, outer);
  const joined = outer.name === '' ? name : `${outer.name}.${name}`;
  return { name: joined.slice(-nameLengthMax), lastWord, secrecy, parent };
}

/** A name that is an encoded URL says nothing about the znode's value. */
export function scopeOfPath(path: string): Scope {
  const names = path.split('/').filter((name) => !/%3A%2F%2F/i.test(name));
  return { ...within(noScope, names.join('/')), name: '', lastWord: '' };
}

/** A switch, or a reference to a variable without a default. */
const neverSecret = /^(?:|true|false|null|\$\{[\w.-]+\})$/i;
const loginMethod =
  /^(?:none|no|yes|on|off|simple|basic|digest|plain|sasl|kerberos|ldap|oauth2?|jwt|required)$/i;
const amount = /^\d{1,9}(?:\.\d+)?(?:ms|[smhd])?$/;

export function isSecret({ secrecy, lastWord }: Scope, value: string): boolean {
  if (secrecy === 'none' || neverSecret.test(value)) return false;
  if (lastWord.startsWith('auth') && loginMethod.test(value)) return false;
  return secrecy === 'secret' || !amount.test(value);
}

/** In a pair such as `{"name": "password", "value": "x"}`, one field names the other. */
export function roleInPair(key: string): 'name' | 'value' | null {
  if (key.length > nameLengthMax) return null;
  if (/(?:^|[._-])(?:name|key)$|^(?:param|parameter|prop|property|config|item)(?:name|key)$/i.test(key))
    return 'name';
  return /value$|^val$/i.test(key) ? 'value' : null;
}
