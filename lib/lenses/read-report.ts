import { canWork, type Command } from './command';
import {
  listMax,
  say,
  type Finding,
  type Lens,
  type LensReader,
  type Memory,
  type Report,
  type LensText,
  type LocalizedText,
} from './lens';
import { counted, listSome, figure } from './phrases';

/**
 * Applies three rules to all reports: they offer only commands that can work, they list the data that was skipped, and
 * their texts have a maximum length.
 */

const textMax = 2_000;

const cut = (text: string): string => (text.length <= textMax ? text : `${text.slice(0, textMax)}…`);
const cutLocalized = ({ en, zh }: LocalizedText): LocalizedText => say(cut(en), cut(zh));
const cutText = (text: LensText): LensText => (typeof text === 'string' ? cut(text) : cutLocalized(text));
/** A truncated command could do something else, so a long one is dropped too. */
const offered = (command: Command | null): Command | null =>
  command !== null && canWork(command) && command.line.length <= textMax ? command : null;

/** A last sentence that ends with a colon introduces the command, and is dropped with it. */
function adviceFor(command: Command | null, { en, zh }: LocalizedText): LocalizedText {
  if (offered(command) !== null) return cutLocalized({ en, zh });
  return say(
    cut(en.endsWith(':') ? en.slice(0, en.lastIndexOf('. ') + 1) : en),
    cut(zh.endsWith('：') ? zh.slice(0, zh.lastIndexOf('。') + 1) : zh),
  );
}

function bounded({ title, facts, findings, tables, warnings, names, memory, directory }: Report): Report {
  return {
    title: cut(title),
    facts: facts.map((fact) => ({ ...fact, value: cutText(fact.value) })),
    findings: findings.map((one) => ({
      ...one,
      kind: cut(one.kind),
      is: cutLocalized(one.is),
      next: adviceFor(one.command, one.next),
      command: offered(one.command),
    })),
    tables: tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) => row.map((cell) => ({ ...cell, text: cutText(cell.text) }))),
    })),
    warnings: warnings.map(({ commandAt, ...one }) => ({
      ...one,
      text: adviceFor(one.command, one.text),
      command: offered(one.command),
      ...(commandAt && { commandAt: (path: string) => offered(commandAt(path)) }),
    })),
    memory,
    directory,
    names: new Map([...(names ?? [])].map(([path, name]) => [path, cut(name)])),
  };
}

function skipNote(kind: string, [path]: readonly string[], is: LocalizedText): Finding[] {
  const next = say('The figures and findings may be incomplete.', '统计数字和问题列表可能不完整。');
  return path === undefined ? [] : [{ kind, tone: 'note', is, next, since: null, command: null, path }];
}

const damagedText = (paths: readonly string[]): LocalizedText =>
  say(
    `${counted(paths.length, 'value is', 'values are')} damaged or in an unknown format: ${listSome(paths).en}`,
    `${figure(paths.length).zh} 个节点的数据已损坏或格式未知：${listSome(paths).zh}`,
  );

const unlistedText = (paths: readonly string[]): LocalizedText =>
  say(
    `The console does not list more than ${figure(listMax).en} children, so it skipped ${listSome(paths).en}`,
    `子节点超过 ${figure(listMax).zh} 个时控制台不会列出，已跳过 ${listSome(paths).zh}`,
  );

export async function readReport(
  lens: Lens,
  reader: LensReader,
  root: string,
  wasSeen: boolean,
  memory: Memory = new Map(),
): Promise<Report | null> {
  const damaged = new Set<string>();
  const unlisted = new Set<string>();
  const tracking: LensReader = {
    ...reader,
    znodes: (paths) => reader.znodes(paths),
    stats: (paths) => reader.stats(paths),
    async children(path) {
      const names = await reader.children(path);
      if (names === null && lens.countsLongLists?.(path, root) !== true) unlisted.add(path);
      return names;
    },
    noteDamaged: (path) => void damaged.add(path),
  };
  const report = await lens.report(tracking, root, wasSeen, memory);
  if (report === null) return null;
  const findings = [
    ...report.findings,
    ...skipNote('damaged', [...damaged], damagedText([...damaged])),
    ...skipNote('unlisted', [...unlisted], unlistedText([...unlisted])),
  ];
  return bounded({ ...report, findings });
}
