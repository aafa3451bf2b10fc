import type { Command } from './command';
import { listMax, say, type Finding, type Lens, type Look, type Report, type Say, type Words } from './lens';
import { counted, few, figure } from './words';

/** Applies two rules to all reports: they list the data that was skipped, and their texts have a maximum length. */

const textMax = 2_000;

const cut = (text: string): string => (text.length <= textMax ? text : `${text.slice(0, textMax)}…`);
const cutWords = ({ en, zh }: Words): Words => say(cut(en), cut(zh));
const cutSay = (text: Say): Say => (typeof text === 'string' ? cut(text) : cutWords(text));
/** A truncated command could do something else, so it is dropped. */
const whole = (command: Command | null): Command | null =>
  command !== null && command.line.length > textMax ? null : command;

function bounded({ title, facts, findings, tables, warnings, names }: Report): Report {
  return {
    title: cut(title),
    facts: facts.map((fact) => ({ ...fact, value: cutSay(fact.value) })),
    findings: findings.map((one) => ({
      ...one,
      kind: cut(one.kind),
      is: cutWords(one.is),
      next: cutWords(one.next),
      command: whole(one.command),
    })),
    tables: tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) => row.map((cell) => ({ ...cell, text: cutSay(cell.text) }))),
    })),
    warnings: warnings.map((one) => ({ ...one, text: cutWords(one.text), command: whole(one.command) })),
    names: new Map([...(names ?? [])].map(([path, name]) => [path, cut(name)])),
  };
}

function leftOut(kind: string, [path]: readonly string[], is: Words): Finding[] {
  const next = say('The figures and findings may be incomplete.', '数据和问题列表可能不完整。');
  return path === undefined ? [] : [{ kind, tone: 'note', is, next, since: null, command: null, path }];
}

const damagedWords = (paths: readonly string[]): Words =>
  say(
    `${counted(paths.length, 'value is', 'values are')} damaged or in an unknown format: ${few(paths).en}`,
    `${figure(paths.length).zh} 个值已损坏或格式未知：${few(paths).zh}`,
  );

const unlistedWords = (paths: readonly string[]): Words =>
  say(
    `The console does not list more than ${figure(listMax).en} children, so it left out ${few(paths).en}`,
    `控制台不会列出超过 ${figure(listMax).zh} 个子节点，因此略过了 ${few(paths).zh}`,
  );

export async function readReport(
  lens: Lens,
  look: Look,
  root: string,
  wasSeen: boolean,
): Promise<Report | null> {
  const damaged = new Set<string>();
  const unlisted = new Set<string>();
  const noting: Look = {
    ...look,
    znodes: (paths) => look.znodes(paths),
    stats: (paths) => look.stats(paths),
    async children(path) {
      const names = await look.children(path);
      if (names === null && lens.countsLongLists?.(path, root) !== true) unlisted.add(path);
      return names;
    },
    noteDamaged: (path) => void damaged.add(path),
  };
  const report = await lens.report(noting, root, wasSeen);
  if (report === null) return null;
  const findings = [
    ...report.findings,
    ...leftOut('damaged', [...damaged], damagedWords([...damaged])),
    ...leftOut('unlisted', [...unlisted], unlistedWords([...unlisted])),
  ];
  return bounded({ ...report, findings });
}
