import type { Random } from '../../../../sim/random';
import { isGroup, isScalar, type Group, type Scalar, type Setting } from './settings';

/** Writes settings in common styles. The same `style` seed gives the same conventions. */

export const formats = ['json', 'yaml', 'xml', 'properties'] as const;
export type Format = (typeof formats)[number];

/** Converts `{db: {host}}` to `{"db.host"}`. */
function dotted({ entries }: Group): Group {
  return {
    entries: entries.flatMap(([key, value]): Group['entries'] =>
      isGroup(value) && value.tag === undefined
        ? value.entries.map(([inner, setting]) => [`${key}.${inner}`, setting])
        : [[key, value]],
    ),
  };
}

function json([settings]: readonly Group[], style: Random, layout: Random): string {
  const hasComments = style.chance(0.3);
  const hasDots = style.chance(0.2);
  const indent = layout.pick(['', '  ', '\t']);
  const write = (setting: Setting, before: string): string => {
    if (isScalar(setting))
      return setting.isBare && !/^(0|no)/.test(setting.text) ? setting.text : JSON.stringify(setting.text);
    const inner = before + indent;
    const items = isGroup(setting)
      ? layout.shuffled(setting.entries).map(([key, value]) => `"${key}": ${write(value, inner)}`)
      : setting.map((item) => write(item, inner));
    const comment = (): string => (hasComments && layout.chance(0.3) ? '/* keep, "this" */ ' : '');
    const [start, end] = indent === '' ? ['', ''] : [`\n${inner}`, `\n${before}`];
    const body = items.map((item) => start + comment() + item).join(',') + end;
    return isGroup(setting) ? `{${body}}` : `[${body}]`;
  };
  return (hasComments ? '// of the orders team\n' : '') + write(hasDots ? dotted(settings!) : settings!, '');
}

function yamlScalar({ text, isBare }: Scalar, layout: Random): string {
  if (isBare || (/^[a-z]+-[a-z]+$|^n\d$/.test(text) && layout.chance(0.7))) return text;
  return text.includes('\n') || layout.chance(0.5) ? JSON.stringify(text) : `'${text}'`;
}

function yamlFlow(setting: Setting, layout: Random): string {
  if (isScalar(setting)) return yamlScalar(setting, layout);
  if (!isGroup(setting)) return `[${setting.map((item) => yamlFlow(item, layout)).join(', ')}]`;
  return `${setting.tag ?? ''} {${setting.entries.map(([key, value]) => `${key}: ${yamlFlow(value, layout)}`).join(', ')}}`.trim();
}

function yaml(documents: readonly Group[], style: Random, layout: Random): string {
  const hasDots = style.chance(0.25);
  const sharing = style.pick(['', '', '', '', 'alias', 'merge']);
  const indent = layout.pick(['  ', '    ']);
  const after = (setting: Setting, before: string): string => {
    const comment = layout.chance(0.15) ? ' # see the runbook' : '';
    if (isScalar(setting) && /^\w.*\w$/s.test(setting.text) && !setting.isBare && layout.chance(0.15))
      return ` |-\n${before}${setting.text.replaceAll('\n', `\n${before}`)}`;
    if (isScalar(setting) || layout.chance(0.2)) return ` ${yamlFlow(setting, layout)}${comment}`;
    const tag = isGroup(setting) && setting.tag !== undefined ? ` ${setting.tag}` : '';
    return `${tag}${comment}\n${before}${block(setting, before)}`;
  };
  const block = (setting: Group | Setting[], before: string): string => {
    const lines = isGroup(setting)
      ? layout.shuffled(setting.entries).map(([key, value]) => `${key}:${after(value, before + indent)}`)
      : setting.map((item) =>
          isGroup(item) ? `- ${block(item, `${before}  `)}` : `-${after(item, `${before}  `)}`,
        );
    return lines.join(layout.chance(0.1) ? `\n\n${before}# checked\n${before}` : `\n${before}`);
  };
  const document = (settings: Group): string => {
    const db = settings.entries.find(([key]) => key === 'db')?.[1];
    const others = settings.entries.filter(([key]) => key !== 'db');
    if (sharing === '' || db === undefined || others.length === 0)
      return block(hasDots ? dotted(settings) : settings, '');
    const shared =
      sharing === 'alias'
        ? `db: &db${after(db, indent)}\nreplica: *db`
        : `base: &db${after(db, indent)}\ndb:\n  <<: *db\n  ssl: true`;
    return `${shared}\n${block({ entries: others }, '')}`;
  };
  return layout.pick(['', '', '---\n', '# ours\n']) + documents.map(document).join('\n---\n');
}

function xml([settings]: readonly Group[], style: Random, layout: Random): string {
  const hasAttributes = style.chance(0.4);
  const hasDeclaration = style.chance(0.3);
  const gap = layout.pick(['', '\n', '\n  ', '\n<!-- checked -->\n']);
  const escaped = (text: string): string => text.replace(/[<&"\n]/g, (one) => `&#${one.charCodeAt(0)};`);
  const write = (name: string, setting: Setting): string => {
    if (isScalar(setting))
      return `<${name}>${layout.chance(0.1) ? `<![CDATA[${setting.text}]]>` : escaped(setting.text)}</${name}>`;
    if (!isGroup(setting)) return setting.map((item) => write(name, item)).join(gap);
    const isAttribute = ([, value]: Group['entries'][number]): boolean => hasAttributes && isScalar(value);
    const attributes = layout
      .shuffled(setting.entries.filter(isAttribute))
      .map(([key, value]) => ` ${key}="${escaped((value as Scalar).text)}"`);
    const children = setting.entries
      .filter((entry) => !isAttribute(entry))
      .map((entry) => gap + write(...entry));
    return `<${name}${attributes.join('')}${children.length === 0 ? '/>' : `>${children.join('')}${gap}</${name}>`}`;
  };
  return (hasDeclaration ? '<?xml version="1.0"?>\n' : '') + write('config', settings!);
}

function properties([settings]: readonly Group[], _: Random, layout: Random): string {
  const equals = layout.pick(['=', '=', ' = ']);
  const linesOf = (key: string, setting: Setting): string[] => {
    if (isGroup(setting))
      return setting.entries.flatMap(([name, value]) => linesOf(key === '' ? name : `${key}.${name}`, value));
    if (!isScalar(setting)) return setting.flatMap((item, index) => linesOf(`${key}[${index}]`, item));
    const text = setting.text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
    const value = layout.chance(0.15) ? text.replace(/^(\w+[-:])(?=\S)/, '$1\\\n    ') : text;
    return [`${layout.pick(['', '', '', '', '# a=1\n', '! old\n\n', '  '])}${key}${equals}${value}`];
  };
  return layout.shuffled(linesOf('', settings!)).join('\n');
}

const writers = { json, yaml, xml, properties };

/**
 * `style` controls choices that affect parsing, and `layout` those that do not. Only YAML writes more than the first
 * document.
 */
export function written(format: Format, documents: readonly Group[], style: Random, layout: Random): string {
  const mark = style.chance(0.1) ? '\ufeff' : '';
  const text = mark + writers[format](documents, style, layout) + layout.pick(['\n', '\n', '']);
  return layout.chance(0.2) ? text.replaceAll('\n', '\r\n') : text;
}

/** Adds a common typing mistake. */
export function damaged(text: string, random: Random): string {
  return random.pick([
    () => text.replace(/\s*}\s*$/, ',}'),
    () => text.trimEnd().slice(0, -1),
    () => `${text}\nbuild: @project.version@\n`,
    () => `[section]\n${text}`,
  ])();
}
