import type { Plain } from '../plain';
import { ValueFormatError } from '../decoded-value';

/** Formats addresses, URLs and locales as Java prints them. */

interface Written {
  readonly fields: ReadonlyMap<string, Plain>;
}

function text({ fields }: Written, name: string): string {
  const found = fields.get(name);
  return typeof found === 'string' ? found : '';
}

export function inet4Text(written: Written): string {
  const address = Number(written.fields.get('address'));
  const parts = [24, 16, 8, 0].map((shift) => (address >> shift) & 0xff);
  return `${text(written, 'hostName')}/${parts.join('.')}`;
}

export function inet6Text(written: Written): string {
  const address = written.fields.get('ipaddress');
  if (!(address instanceof Uint8Array) || address.length !== 16) throw new ValueFormatError('no address');
  const parts = Array.from({ length: 8 }, (_, index) =>
    (address[2 * index]! * 256 + address[2 * index + 1]!).toString(16),
  );
  const scope = text(written, 'ifname');
  return `${text(written, 'hostName')}/${parts.join(':')}${scope === '' ? '' : `%${scope}`}`;
}

/** Formats a host and port. An IPv6 address is in brackets. */
export function socketText(written: Written): string {
  const port = Number(written.fields.get('port'));
  const address = written.fields.get('addr');
  if (typeof address !== 'string') return `${text(written, 'hostname')}/<unresolved>:${port}`;
  const [host = '', number = ''] = address.split('/');
  return `${host}/${number.includes(':') ? `[${number}]` : number}:${port}`;
}

export function urlText(written: Written): string {
  const authority = text(written, 'authority');
  const anchor = text(written, 'ref');
  const rest = `${authority === '' ? '' : `//${authority}`}${text(written, 'file')}`;
  return `${text(written, 'protocol')}:${rest}${anchor === '' ? '' : `#${anchor}`}`;
}

/** `zh_CN_#Hans`. */
export function localeText(written: Written): string {
  const [language, country, variant, script, more] = [
    'language',
    'country',
    'variant',
    'script',
    'extensions',
  ].map((name) => text(written, name)) as [string, string, string, string, string];
  const marked =
    script === '' ? (more === '' ? '' : `#${more}`) : `#${script}${more === '' ? '' : `_${more}`}`;
  if (language === '' && country === '') return '';
  const rest = [country, variant, marked];
  while (rest.at(-1) === '') rest.pop();
  return [language, ...rest.filter((part, index) => index === 0 || part !== '')].join('_');
}
