import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader, type SkippedCheck } from '../lens';
import { readEach } from '../lists';
import { listSome, shorten } from '../phrases';
import { namedSubject, withSubjectLimit } from '../subjects';

/** Finds the ledgers of topics in BookKeeper's hierarchical layout below `ledgers` (StringUtils.java). */

export interface Ledger {
  readonly id: number;
  /** The path of its topic. */
  readonly topic: string;
}

/** Larger ids have 19 digits instead of 10, and two more levels. */
const isShort = (id: number): boolean => id < 2 ** 31 - 1;

function ledgerPath(top: string, id: number): string {
  const below = isShort(id)
    ? String(id)
        .padStart(10, '0')
        .replace(/^(..)(....)/, '$1/$2/L')
    : String(id)
        .padStart(19, '0')
        .replace(/^(...)(....)(....)(....)/, '$1/$2/$3/$4/L');
  return joinPath(top, below);
}

export const noLedgers = say('no ledger of any topic was found here', '此处找不到任何 Topic 的 Ledger');

/** One list shows up to 10,000 ledgers, which costs far less than a Stat for each. */
export class LedgerSearch {
  private readonly top: string;
  private readonly folders = new Map<string, ReadonlySet<string>>();
  private readonly unlisted: Ledger[] = [];
  /** The results of `isShort` for the ledgers that were found. */
  private readonly foundForms = new Set<boolean>();

  constructor(
    private readonly reader: LensReader,
    private readonly root: string,
  ) {
    this.top = joinPath(root, 'ledgers');
  }

  async add(ledgers: readonly Ledger[]): Promise<void> {
    const paths = ledgers.map(({ id }) => ledgerPath(this.top, id));
    const wanted = [...new Set(paths.map(parentPath))].filter((folder) => !this.folders.has(folder));
    await readEach(this.reader, wanted, async (folder) =>
      this.folders.set(folder, new Set(await this.reader.someChildren(folder))),
    );
    for (const [index, ledger] of ledgers.entries()) {
      const path = paths[index]!;
      if (this.folders.get(parentPath(path))!.has(nodeName(path))) this.foundForms.add(isShort(ledger.id));
      else this.unlisted.push(ledger);
    }
  }

  /** The topics whose ledgers do not count as missing, because no other one was found either. */
  skipped(): SkippedCheck[] {
    const unknown = this.unlisted.filter(({ id }) => !this.foundForms.has(isShort(id)));
    const paths = [...new Set(unknown.map(({ topic }) => topic))];
    return paths.map((path) => ({ subject: namedSubject('topic', this.nameOf(path)).name, why: noLedgers }));
  }

  private nameOf(topic: string): string {
    return topic.slice(joinPath(this.root, 'managed-ledgers').length + 1);
  }

  /** BookKeeper can keep its metadata elsewhere, so a ledger counts as missing only if another one is found here. */
  async findings(): Promise<Finding[]> {
    const suspects = this.unlisted.filter(({ id }) => this.foundForms.has(isShort(id)));
    // A list may be incomplete, or older than the topic's value.
    const stats = await this.reader.someStats(suspects.map(({ id }) => ledgerPath(this.top, id)));
    const missing = suspects.filter((_, index) => stats[index] === null);
    const findings = [...Map.groupBy(missing, ({ topic }) => topic)].map(([path, own]): Finding => {
      const name = this.nameOf(path);
      const ids = listSome(own.map(({ id }) => String(id)));
      return {
        kind: `ledgers ${name}`,
        subject: namedSubject('topic', name),
        tone: 'danger',
        is: say(
          `Pulsar topic ${shorten(name)} refers to the missing ${own.length === 1 ? 'ledger' : 'ledgers'} ${ids.en}`,
          `Pulsar Topic ${shorten(name)} 引用的 Ledger 不存在：${ids.zh}`,
        ),
        next: say(
          'Consumers stop at such a ledger, and the topic may fail to load. Restore the ledger’s znode if it was deleted by mistake.',
          '消费者会卡在这样的 Ledger 上，Topic 也可能无法加载。如果是误删，请恢复 Ledger 的节点。',
        ),
        since: null,
        command: null,
        path,
        from: [path, this.top],
        isBrief: true,
      };
    });
    return withSubjectLimit(this.reader, 'topics', findings);
  }
}
