import type { CommandResponse } from '@/lib/api/commands';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import { connectionPattern } from './connections';
import { wholeLines } from './text';
import { parseWchs } from './watches';

/**
 * Converts the output of four-letter words to tables. Cells keep the server's exact text, so ids stay hexadecimal.
 * Lines that do not fit are skipped, because the raw output is shown beside the table.
 */

type Table = NonNullable<CommandResponse['table']>;

const linesOf = (text: string): string[] => wholeLines(text, false);

function pairs(text: string, separator: RegExp): Table {
  const rows = linesOf(text).flatMap((line) => {
    const match = separator.exec(line);
    if (match === null || match.index === 0) return [];
    return [[line.slice(0, match.index).trim(), line.slice(match.index + match[0].length).trim()]];
  });
  return { columns: ['name', 'value'], rows };
}

/** Parses ` /IP:PORT[ops](queued=0,recved=1,…)` from stat and cons. Columns are in order of first appearance. */
function connections(text: string): Table {
  const found = linesOf(text).flatMap((line) => {
    const match = connectionPattern.exec(line);
    if (match === null) return [];
    const fields = new Map<string, string>();
    for (const field of (match[3] ?? '').split(',')) {
      const [name = '', value = ''] = field.split('=', 2);
      fields.set(name, value);
    }
    return [{ address: match[1] ?? '', ops: match[2] ?? '', fields }];
  });
  const names = [...new Set(found.flatMap(({ fields }) => [...fields.keys()]))];
  const hasOps = found.some(({ ops }) => ops !== '');
  const rows = found.map(({ address, ops, fields }) => [
    address,
    ...(hasOps ? [ops] : []),
    ...names.map((name) => fields.get(name) ?? ''),
  ]);
  return { columns: ['address', ...(hasOps ? ['ops'] : []), ...names], rows };
}

/** An unindented line heads the indented lines below it: wchc (session, path) and wchp (path, session). */
function nested(text: string, columns: [string, string]): Table {
  const rows: string[][] = [];
  let head = '';
  for (const line of linesOf(text)) {
    if (line.startsWith('\t')) rows.push([head, line.slice(1)]);
    else if (line !== '') head = line;
  }
  return { columns, rows };
}

/** Parses dump: sessions and connections by expiry time, and the owners of ephemerals. */
function dump(text: string): Table {
  const rows: string[][] = [];
  let section = '';
  let head = '';
  for (const line of linesOf(text)) {
    const indented = line.startsWith('\t');
    if (/ dump:$/.test(line)) section = line.replace(/ dump:$/, '');
    else if (indented && section === 'ephemeral nodes') rows.push(['ephemeral', head, line.trim()]);
    else if (indented && /^\tip: /.test(line)) {
      const match = /^\tip: \/?(\S+) sessionId: (0x[0-9a-f]+)/.exec(line);
      if (match !== null) rows.push(['connection', match[2] ?? '', `${match[1]} (${head})`]);
    } else if (indented) rows.push(['session', line.trim(), head]);
    else if (/^0x[0-9a-f]+\t\d+ms$/.test(line)) rows.push(['session', ...line.split('\t')]);
    else head = line.replace(/:$/, '').replace(/^\d+ expire/, 'expires');
  }
  return { columns: ['kind', 'session', 'detail'], rows };
}

function watchSummary(text: string): Table | null {
  const count = parseWchs(text);
  if (count === null) return null;
  return {
    columns: ['name', 'value'],
    rows: [
      ['connections', String(count.sessions)],
      ['paths', String(count.paths)],
      ['watches', String(count.watches)],
    ],
  };
}

export function tableOf(word: FourLetterWord, text: string): Table | null {
  switch (word) {
    case 'mntr':
    case 'lgif':
    case 'ftfl':
      return pairs(text, /\t/);
    case 'conf':
    case 'envi':
      return pairs(text, /=/);
    case 'srvr':
    case 'dirs':
      return pairs(text, /: /);
    case 'hash': {
      const { rows } = pairs(text, /: /);
      return { columns: ['zxid', 'digest'], rows };
    }
    case 'stat':
    case 'cons':
      return connections(text);
    case 'wchc':
      return nested(text, ['session', 'path']);
    case 'wchp':
      return nested(text, ['path', 'session']);
    case 'wchs':
      return watchSummary(text);
    case 'dump':
      return dump(text);
    case 'apiv':
    case 'crst':
    case 'csnp':
    case 'gtmk':
    case 'isro':
    case 'rqld':
    case 'ruok':
    case 'srst':
    case 'stmk':
      return null;
  }
}
