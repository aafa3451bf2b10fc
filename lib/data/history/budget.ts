/**
 * Decides when a recorder may connect. It cannot be known in advance whether a connection costs the leader a snapshot,
 * so each costly attempt adds to a debt, which sets a pause before the next connection. Pure, apart from `save`.
 */

export type PauseCause = 'slowLink' | 'snapshots';

export interface RecorderDebt {
  /** 1 for each failed attempt, and 0.5 for each snapshot that completed. */
  readonly points: number;
  /** When points were last added, by the console's clock. */
  readonly atMs: number;
  readonly cause: PauseCause;
  readonly reason: string;
}

export const noDebt: RecorderDebt = { points: 0, atMs: 0, cause: 'snapshots', reason: '' };

/** The first pause starts at this debt, and each further point doubles it. */
const pausingPoints = 2;
const pointsMax = 7;
const defaultPauseMs = 60_000;
const pauseMsMax = 30 * 60_000;
/** The debt is halved each time the recorder stays up to date for this long. */
const steadyMs = 5 * 60_000;
/** A snapshot up to this size costs no more than one large request. */
const freeBytes = 1 << 20;

export class RecorderBudget {
  /** The debt before this connection, and whether the connection has an unfinished snapshot. */
  private before: RecorderDebt;
  private isCharged = false;
  private epoch = 0;
  /** The epoch in which the recorder was up to date, if nothing costly happened since. */
  private provenEpoch: number | null = null;
  private followsElection = false;
  private steadySinceMs: number | null = null;

  constructor(
    private debt: RecorderDebt,
    private readonly save: (debt: RecorderDebt) => void,
    private readonly nowMs: () => number,
    private readonly firstPauseMs = defaultPauseMs,
  ) {
    this.before = debt;
  }

  private set(debt: RecorderDebt): void {
    this.debt = { ...debt, points: Math.min(debt.points, pointsMax) };
    this.save(this.debt);
  }

  /** Returns the current pause, or null if the recorder may follow any leader now. */
  pause(): (Pick<RecorderDebt, 'cause' | 'reason'> & { readonly untilMs: number }) | null {
    const nowMs = this.nowMs();
    // A clock that was set back must not lengthen the pause.
    if (this.debt.atMs > nowMs) this.set({ ...this.debt, atMs: nowMs });
    const { points, atMs, cause, reason } = this.debt;
    if (points < pausingPoints) return null;
    const pauseMs = this.firstPauseMs * 2 ** Math.floor(points - pausingPoints);
    const untilMs = atMs + Math.min(pauseMs, pauseMsMax);
    return nowMs < untilMs ? { untilMs, cause, reason } : null;
  }

  /** During a pause, a recorder that was up to date may still connect to check for an election. */
  mayDial(): boolean {
    return this.provenEpoch !== null || this.pause() === null;
  }

  /** Called when a leader has sent its epoch, before the sync. False means that the recorder must disconnect. */
  admits(epoch: number): boolean {
    this.before = this.debt;
    this.isCharged = false;
    this.epoch = epoch;
    this.steadySinceMs = null;
    this.followsElection = this.provenEpoch !== null && epoch > this.provenEpoch;
    if (this.followsElection || this.pause() === null) return true;
    this.provenEpoch = null;
    return false;
  }

  /** Charges the snapshot in full now, because the process may not survive it. */
  snapshotBegins(): void {
    this.isCharged = true;
    this.provenEpoch = null;
    const reason = 'the leader had to send its whole tree several times';
    this.set({ points: this.debt.points + 1, atMs: this.nowMs(), cause: 'snapshots', reason });
  }

  /** The recorder has stored the sync, and is up to date. */
  caughtUp(syncBytes: number): void {
    this.provenEpoch = this.epoch;
    if (!this.isCharged) return;
    this.isCharged = false;
    const isFree = this.followsElection || syncBytes <= freeBytes;
    this.set(isFree ? this.before : { ...this.debt, points: this.before.points + 0.5 });
  }

  /** Charges one point for the whole connection, with or without a snapshot, and always causes a pause. */
  linkTooSlow(reason: string): void {
    this.provenEpoch = null;
    const points = Math.max(Math.floor(this.before.points) + 1, pausingPoints);
    this.set({ points, atMs: this.nowMs(), cause: 'slowLink', reason });
  }

  tick(isUpToDate: boolean): void {
    if (!isUpToDate || this.debt.points === 0) return void (this.steadySinceMs = null);
    const nowMs = this.nowMs();
    this.steadySinceMs ??= nowMs;
    if (nowMs - this.steadySinceMs < steadyMs) return;
    this.steadySinceMs = nowMs;
    this.set({ ...this.debt, points: Math.floor(this.debt.points) / 2 });
    this.before = this.debt;
  }
}
