import { shellLine } from '@/lib/base/shell-line';
import { addressesOf, moveCommands } from './advice-commands';
import { isUsable, type Ensemble } from './advice-ensemble';
import type { AdviceStep, Steps } from './advice-steps';
import { names } from './advice-warnings';
import { hasTransaction } from './dropped-writes';
import { labelOf, type MemberReport } from './inspect-report';

/** The steps that keep the writes which running members have in memory, and their damaged folders lack. */

export class MemorySteps {
  /** Empty if no quorum can serve, because clients cannot read the tree then. */
  private readonly saved: readonly MemberReport[];
  private readonly file: string;

  constructor(
    private readonly ensemble: Ensemble,
    private readonly steps: Steps,
  ) {
    this.saved = ensemble.mayServe ? ensemble.unsaved : [];
    this.file = `${steps.out}.backup.gz`;
  }

  /** Whether these members cannot restart from their folders, and no folder is known to be as new as their memory. */
  get isOnlySource(): boolean {
    return this.saved.some((one) => !isUsable(one)) && (this.ensemble.isQuorumRunning || this.isNewest);
  }

  /** Otherwise a stopped member or a recorder may have writes that the backup would overwrite. */
  private get isNewest(): boolean {
    const { newest } = this.ensemble;
    if (newest === null || newest.isRunning) return true;
    return this.saved.some(({ seenZxid }) => hasTransaction(newest, BigInt(seenZxid)) === false);
  }

  private get addresses(): string {
    return addressesOf(this.ensemble, this.saved);
  }

  warnings(): string[] {
    const { unsaved } = this.ensemble;
    if (unsaved.length === 0) return [];
    const danger = `Acknowledged writes may be only in the memory of ${names(unsaved)}. A stop or a restart loses those.`;
    return [this.saved.length > 0 ? danger : `${danger} No backup can save them while no quorum serves.`];
  }

  backup(): AdviceStep[] {
    if (this.saved.length === 0) return [];
    const text = `Keep ${names(this.saved)} running. Stop the applications that write, until the last step is done. Then save the tree from memory. Continue only if this succeeds: add --auth, here and below, if ACLs hide znodes.`;
    const command = shellLine(['zkData', 'backup', '--server', this.addresses, '--file', this.file]);
    return [this.steps.step('backup', this.saved, text, command)];
  }

  /** A build comes first if there can be one: it keeps the zxid from going back, and older znodes keep their types. */
  private newFolders(): AdviceStep[] {
    const { steps } = this;
    const { newest, members } = this.ensemble;
    if (newest !== null && !newest.isPartial) {
      const text = `Build new folders from ${labelOf(newest)}. The backup has the writes that the build reports as lost.`;
      return [steps.build(newest, text), steps.install()];
    }
    const text =
      "Move the data of every member away as the server's user, and then start them all with an empty tree. Restart every client afterwards, because the zxids start again.";
    return [steps.step('install', members, text, ...members.flatMap(moveCommands))];
  }

  rebuild(stopText: string): AdviceStep[] {
    const { steps, file, addresses, saved } = this;
    const plan = `${steps.out}.plan`;
    const stop = steps.stop(
      this.ensemble.members,
      `${stopText} Do that only after the backup has succeeded.`,
    );
    if (!this.isNewest) return [stop, ...this.newFolders()];
    return [
      stop,
      ...this.newFolders(),
      steps.step(
        'restore',
        saved,
        'Restore the backup, and delete the znodes that it does not have: compare lists them, and apply deletes them. Sessions and their ephemerals are gone. Restored znodes have new versions, and lose a TTL or the container type.',
        shellLine(['zkData', 'restore', file, '--server', addresses, '--overwrite', '--acls']),
        shellLine(['zkData', 'compare', file, addresses, '--plan', plan]),
        shellLine(['zkData', 'apply', plan]),
      ),
    ];
  }

  /** For plans that keep the data of a folder. */
  lateCheck(): AdviceStep[] {
    if (this.saved.length === 0) return [];
    const text = `After the next start of ${names(this.saved)}, list the differences from the backup. If writes are missing, add --plan FILE, review that file, and run zkData apply FILE.`;
    const command = shellLine(['zkData', 'compare', this.file, this.addresses]);
    return [{ ...this.steps.step('restore', this.saved, text, command), when: 'chosen' }];
  }
}
