import { canWork, type Command } from './command';
import type { Directory } from './dubbo/directory';
import {
  say,
  type Fact,
  type Lens,
  type LensText,
  type LocalizedText,
  type Memory,
  type Report,
  type Table,
} from './lens';
import type { Reading, RoleLimit } from './reading';
import { affects, ifRead, type Sources, type Unread } from './unread';
import { unreadNotes } from './unread-notes';

/**
 * Applies three rules to all reports: they offer only commands that can work, they say what was not read, and their
 * texts have a maximum length.
 */

/** It may be wrong or too low, because a znode that it derives from was not read. */
interface Marked {
  readonly isPartial: boolean;
}

export interface ReadReport extends Report {
  /** None if the lens needed a znode that was not read. The report then has only the notes that name it. */
  readonly facts: readonly (Fact & Marked)[];
  readonly tables: readonly (Table & Marked)[];
  readonly directory: (Directory & Marked) | undefined;
  readonly unread: readonly Unread[];
}

export interface ReadReportOptions {
  /** The root was recognised earlier. */
  readonly wasSeen?: boolean;
  readonly memory?: Memory | undefined;
  readonly owners?: Report['owners'];
  readonly role?: RoleLimit;
}

const textMax = 2_000;

const cut = (text: string): string => (text.length <= textMax ? text : `${text.slice(0, textMax)}…`);
const cutLocalized = ({ en, zh }: LocalizedText): LocalizedText => say(cut(en), cut(zh));
const cutText = (text: LensText): LensText => (typeof text === 'string' ? cut(text) : cutLocalized(text));
/** A registry has tens of thousands of names, and copying them would block the console. */
function cutNames(names: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  for (const name of names.values())
    if (name.length > textMax) return new Map([...names].map(([path, one]) => [path, cut(one)]));
  return names;
}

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

function bounded({
  title,
  facts,
  findings,
  skipped,
  isGone,
  tables,
  warnings,
  names,
  memory,
  owners,
  serving,
}: Report): Report {
  return {
    title: cut(title),
    facts: facts.map((fact) => ({ ...fact, value: cutText(fact.value) })),
    findings: findings.map((one) => ({
      ...one,
      kind: cut(one.kind),
      ...(one.subject && { subject: { ...one.subject, name: cut(one.subject.name) } }),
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
    skipped,
    isGone,
    memory,
    owners,
    serving,
    names: cutNames(names ?? new Map()),
  };
}

/** Returns null for a false match. */
export async function readReport(
  lens: Lens,
  reading: Reading,
  root: string,
  { wasSeen = false, memory = new Map(), owners, role }: ReadReportOptions = {},
): Promise<ReadReport | null> {
  const nothing: Report = { title: root, facts: [], findings: [], tables: [], warnings: [], memory, owners };
  const found = await ifRead(() => lens.report(reading.reader(role), root, wasSeen, memory, owners), nothing);
  const unread = [...reading.unread.values()];
  // The znodes that were left out may be those that show the system.
  const isInDoubt = unread.some(({ reason }) => reason !== 'damaged') && (wasSeen || !lens.sharesNames);
  if (found === null && !isInDoubt) return null;
  const own = found ?? nothing;
  const report = bounded({ ...own, findings: [...own.findings, ...unreadNotes(root, unread)] });
  const isPartial = (sources: Sources | undefined): boolean => {
    const isAffected = affects(sources);
    return unread.some(({ path }) => isAffected(path));
  };
  return {
    ...report,
    facts: report.facts.map(({ from, ...fact }) => ({
      ...fact,
      isPartial: isPartial(from ?? (fact.path === undefined ? undefined : [fact.path])),
    })),
    tables: report.tables.map(({ from, ...table }) => ({ ...table, isPartial: isPartial(from) })),
    directory: own.directory && { ...own.directory, isPartial: isPartial(own.directory.from) },
    unread,
  };
}
