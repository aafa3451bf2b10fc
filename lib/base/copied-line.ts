/** Extracts the address from a copied command, setting or list, without the words and comments around it. */

export interface CopiedValue {
  readonly value: string;
  /** A setting without quotes does not show where its chroot ends. */
  readonly isOpenEnded: boolean;
}

/** Must not match `zk1: 2181`, which is a host and its port. */
const setting =
  /^(?:(?:export|set|ENV|-)\s+)?["']?[\w.-]+["']?(?:\s*=\s*|:\s+(?!\d+(?:[\s,;/]|$))|(?<=["']):)/;
const variable = /^(?:export\s+\w+|[A-Z_][A-Z\d_]*)=/;
const firstOption = /^(?:[^\s:,;]+\s+)?--?[a-z][\w.-]*(?:\s*=\s*|\s+)/i;
/** Such as `--zookeeper`, `-server`, `-z` and `-DzkHost=`, but not `--zk-tls-config-file`. */
const addressOption =
  /(?:^|[\s"'])--?(?:servers?|z|[\w.-]{0,60}(?:zookeeper|zk)[._-]?(?:connect(?:ion)?(?:[._-]?string)?|hosts?|servers?|quorum|url|address)?)(?:\s*=\s*|\s+)/i;
const kafkaShell = /^[^:]*\bzookeeper-shell(?:\.sh|\.bat)?\s+/;
const startsWithAddress = /^[^\s/=]*:\d/;
const quoted =
  /^(?:"([^"]*)"|'([^']*)'|`([^`]*)`|[“‘]([^”’]*)[”’])(?![,;\s]*["'“‘][\w.-]+(?::\d+)?[/"'”’](?!:))/;
/** People put spaces after the commas of a list. */
const shellWord = /^(?:[,;]\s*(?=[\w.-]+:\d|\[)|,\s*|;(?=\S)|[^\s;"'|>])*/;
/** A comment, an option, a shell's operator, a remark in brackets, a command of zkCli, or another line. */
const trailer =
  /[;,]?(?:\s(?:#|\/\/|\/\*|<!--|--?(?:[a-z]|\s)|[;!|&<>(←]|\d>|\\$|(?:ls|get|stat)\s)|（|[\r\n](?!\s*(?:[\w.-]+(?::\d|[,/\r\n]|$)|\[))).*/is;
const list = /^\[(\s*["'].*)\]$/s;
const listItem = /^[ \t]*-\s+/gm;

function listed(text: string): string | null {
  const items = text.replace(/\s(?:#|\/\/).*/g, '').trim();
  if (!list.test(items) && !/^-\s/.test(items)) return null;
  return items.replace(list, '$1').replace(listItem, '').replace(/["']/g, '').trim();
}

/** `Properties.store` escapes colons and all that is not ASCII. */
const unescaped = (text: string): string =>
  text.replace(
    /\\(?:u([\da-f]{4})|([:=#!/ ]))/gi,
    (_, code?: string, mark?: string) => mark ?? String.fromCharCode(Number.parseInt(code!, 16)),
  );

/** A bare address loses its trailer only if `isPasted`: in a file or a program, a chroot can have any characters. */
export function copiedValue(given: string, isPasted: boolean): CopiedValue {
  const line = given
    .replace(/[\u200b-\u200d\u2060\ufeff]/g, '')
    .replace(/\\\r?\n[ \t]*/g, '')
    .trim()
    .replace(/^<(?:value>([^<]*)<\/value>|[^>]*?\saddress=("[^"]*").*)$/s, '$1$2')
    .replace(/(?<=^|[\s='"])\$\{[\w.-]+:-?([^{}]*)\}/, isPasted ? '$1' : '$&')
    .replace(/^(?:#.*[\r\n]+\s*)+/, '');
  const named = addressOption.exec(line);
  const isAfterAddress =
    named !== null && (startsWithAddress.test(line) || /\s#/.test(line.slice(0, named.index)));
  const option = (isAfterAddress ? null : named) ?? firstOption.exec(line) ?? kafkaShell.exec(line);
  const rest = (option === null ? line : line.slice(option.index + option[0].length)).replace(setting, '');
  const isBare = rest === line;
  const inQuotes = quoted.exec(rest)?.slice(1).join('').trim();
  const isShell = option !== null || (variable.test(line) && !/^[^/]*\s[\w.-]+:\d/.test(rest));
  const whole = listed(inQuotes ?? rest) ?? inQuotes ?? (isShell ? shellWord.exec(rest)![0] : null);
  const value = whole ?? (isBare && !isPasted ? rest : rest.replace(trailer, '').replace(/[;,]$/, '').trim());
  return {
    value: !isBare || /^[^/]*\\:/.test(value) ? unescaped(value) : value,
    isOpenEnded: isPasted && !isBare && whole === null,
  };
}
