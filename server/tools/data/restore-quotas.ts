import { QuotaPlanner, type QuotaChange, type QuotaBlocker } from '@/lib/data/backup/quota-plan';
import { sendPlannedWrite } from '@/lib/data/subtree/planned-write';
import { membersSource } from '@/lib/data/subtree/source';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath } from '@/lib/protocol/path';
import { limitsName } from '@/lib/protocol/quota';
import { failureText } from '@/lib/shell/text';
import type { ClusterClientHandle, ClusterClientOptions } from './cluster-client';
import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';
import { withQuotaClient, type QuotaClient } from './quota-client';
import { Tally } from './restore-plan';

/** The quotas of `zkData restore`. */

const planTexts: Readonly<Record<QuotaBlocker | 'set', string>> = {
  set: 'to set',
  quotaDiffers: 'with different limits',
  quotaNested: 'left out, because a quota exists above or below',
  quotaUnsupported: 'left out, because the target cannot have quotas, or they cannot be read (--auth)',
};

export class RestoredQuotas {
  /** The limits by target path. */
  private readonly wanted = new Map<string, string>();
  private readonly changes = new Map<string, QuotaChange>();
  private readonly found = new Tally<keyof typeof planTexts>();

  constructor(
    private readonly cluster: ClusterClientHandle,
    private readonly options: ClusterClientOptions & { readonly overwrite?: boolean },
    private readonly out: LineOutput,
  ) {}

  note(path: string, limits: string | undefined): void {
    if (limits !== undefined) this.wanted.set(path, limits);
  }

  get conflicts(): number {
    return this.found.of('quotaDiffers');
  }

  get leftOut(): number {
    return this.found.of('quotaNested') + this.found.of('quotaUnsupported');
  }

  /** Prints the plan, and changes nothing. */
  async plan(): Promise<void> {
    if (this.wanted.size === 0) return;
    const { found } = this;
    await withQuotaClient(this.cluster, this.options, true, async ({ run, pace, chroot }) => {
      const planner = await QuotaPlanner.of(membersSource({ run, reads: pace }));
      for (const [path, limits] of this.wanted) {
        const change = planner.plan(absolutePath(chroot, path), limits, this.options.overwrite === true);
        if (typeof change === 'string') found.add(change, path);
        else if (change.writes.length > 0) {
          found.add('set', path);
          this.changes.set(path, change);
        }
      }
    });
    for (const kind of found.kinds())
      this.out.line(`  ${counted(found.of(kind), 'quota')} ${planTexts[kind]}: ${found.names(kind)}`);
  }

  /** Sets the quotas that go before or after the znodes. Returns how many failed. */
  async apply(when: 'early' | 'late'): Promise<number> {
    const due = [...this.changes].filter(([, { isEarly }]) => isEarly === (when === 'early'));
    if (due.length === 0) return 0;
    let failed = 0;
    await withQuotaClient(this.cluster, this.options, false, async (client) => {
      for (const [path, change] of due) {
        try {
          await send(client, change);
        } catch (error) {
          if (!isKeeperError(error)) throw error;
          failed += 1;
          this.out.line(`The quota of ${path} was not set: ${failureText(error)}`);
        }
      }
    });
    if (failed < due.length) this.out.line(`${counted(due.length - failed, 'quota')} set`);
    return failed;
  }
}

async function send({ run, pace }: QuotaClient, { writes }: QuotaChange): Promise<void> {
  await pace.wait(writes.length);
  for (const write of writes)
    await run((client) =>
      sendPlannedWrite(client, write.path, write).catch(async (error: unknown) => {
        // The write may be a repeat after a lost reply. Members replace the value of a stats znode at once.
        if (!isKeeperError(error, 'NODEEXISTS') && !isKeeperError(error, 'BADVERSION')) throw error;
        if (!write.path.endsWith(limitsName)) return;
        const { data } = (await client.getData(write.path)).value;
        if (data === null || !data.equals(write.data!)) throw error;
      }),
    );
}
