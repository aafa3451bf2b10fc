import { z } from 'zod';
import type { Successor } from '@/lib/api/archive';
import { isApiError } from '@/lib/api/errors';
import { archivesAmong, isNewerThan, type StoredArchive } from './series';
import { newClaim, type ArchiveState, type StateHolder } from './state';
import { readText, type ArchiveStore } from './store';

/**
 * Decides which of the consoles of one installation is current. The first has generation 0. Each takeover creates the
 * record of the next generation beside the archives, such as `generation_1f2e3d4c_2.json`, and only one console can create
 * it. A lease would instead stop the only console during an outage of its store. The restored console creates the record
 * itself, so a restore that fails leaves the old console in charge. Only writes are fenced: the successor may have been a
 * test that no longer runs, and two alerts are better than none. Unless an operator asked for it, no takeover begins while
 * the current console is alive (presence.ts).
 *
 * Limits:
 * - A console that cannot reach the location does not notice a takeover. It accepts changes, and can abort its successor's
 *   uploads. It deletes only backups that wait for an upload.
 * - A console whose disk is reverted to a snapshot counts as replaced only if an archive was saved since.
 * - On a store without conditional writes, two consoles that restore together are both current until the next check.
 */

const generationRecord = z.object({
  claim: z.string(),
  console: z.string().max(300),
  at: z.int(),
  /** The pinned archives, which the data of an earlier archive does not know. */
  pinned: z.array(z.string()).default([]),
});
type GenerationRecord = z.infer<typeof generationRecord>;
const recordBytesMax = 1_048_576;

/** What the location holds. */
export interface Listing {
  /** Newest first. */
  readonly archives: readonly StoredArchive[];
  /** The highest generation. */
  readonly generation: number;
  /** Null if that generation's record is missing, damaged or unreadable. */
  readonly record: GenerationRecord | null;
}

export const recordName = (installation: string, generation: number): string =>
  `generation_${installation}_${generation}.json`;

/** Archives count too, because a lifecycle rule or a partial copy can lose the records. */
export function highestGeneration(sizes: ReadonlyMap<string, number>, installation: string): number {
  const recorded = [...sizes.keys()].map((name) => {
    const [, owner, generation] = /^generation_(\w+)_(\d{1,9})\.json$/.exec(name) ?? [];
    return owner === installation ? Number(generation) : 0;
  });
  return recorded.reduce((max, one) => Math.max(max, one), archivesAmong(sizes)[0]?.generation ?? 0);
}

async function readRecord(store: ArchiveStore, name: string): Promise<GenerationRecord | null> {
  const text = await readText(store, name);
  try {
    return generationRecord.parse(JSON.parse(text));
  } catch {
    return null;
  }
}

/**
 * The names alone show the generation. Only a takeover in progress depends on the record. It passes one in cold storage,
 * unless that may be its own.
 */
function needsRecord({ takeover }: ArchiveState, found: Omit<Listing, 'record'>, error: unknown): boolean {
  if (takeover === null) return false;
  const { generation, archives } = found;
  const mayBeOwn = generation > (takeover.after ?? Infinity) && archives[0]?.generation !== generation;
  return mayBeOwn || !(isApiError(error, 'STORAGE_FAILED') && error.details['isCold'] === true);
}

export async function listLocation(store: ArchiveStore, state: ArchiveState): Promise<Listing> {
  const { installation } = state;
  const sizes = await store.list();
  const archives = archivesAmong(sizes);
  // Otherwise a console that started empty would become the one that the next restore finds.
  if (archives.some((one) => one.installation !== installation))
    throw new Error(
      `${store.location} has archives of another console. If they are this console's own, stop it, empty its data folder ` +
        'and start it again, which restores them. Otherwise choose another archive.name, or move those archives.',
    );
  const generation = highestGeneration(sizes, installation);
  const name = recordName(installation, generation);
  const bytes = sizes.get(name) ?? 0;
  if (bytes === 0 || bytes > recordBytesMax) return { archives, generation, record: null };
  const record = await readRecord(store, name).catch((error: unknown) => {
    if (needsRecord(state, { archives, generation }, error)) throw error;
    return null;
  });
  return { archives, generation, record };
}

/** Returns the newest archive if it has data that this console lacks. */
function unknownArchive(state: ArchiveState, { archives: [newest] }: Listing): StoredArchive | null {
  const { last, attempts, restored, takeover, generation } = state;
  if (newest === undefined || [...attempts, ...(restored?.skipped ?? [])].includes(newest.name)) return null;
  // A replaced console can still finish an archive that it had begun.
  if (takeover === null && newest.generation < generation) return null;
  // A file that was restored by hand may have been renamed.
  const origin = restored?.isAtStart === true ? restored.name : attempts[0];
  const own = last?.name ?? (takeover === null ? undefined : origin);
  return own === undefined || isNewerThan(newest, own) ? newest : null;
}

function hasLaterGeneration({ takeover, restored, ...own }: ArchiveState, listing: Listing): boolean {
  const { generation, record } = listing;
  if (record?.claim === own.claim) return false;
  if (takeover === null)
    return generation > own.generation || (generation === own.generation && record !== null);
  // `zoodeck restore` does not see the location, so only the clocks show which takeover came later.
  return takeover.after === null ? (record?.at ?? 0) > (restored?.at ?? 0) : generation > takeover.after;
}

/** Without a later generation, newer archives come from a copy of this console's disk, or from a predecessor that still runs. */
function successorIn(state: ArchiveState, listing: Listing): Omit<Successor, 'since'> | null {
  const { generation, record } = listing;
  if (hasLaterGeneration(state, listing)) {
    const known = record ?? (state.replacedBy?.generation === generation ? state.replacedBy : null);
    return { generation, console: known?.console ?? null, at: known?.at ?? null };
  }
  if (state.takeover?.isForced === true || unknownArchive(state, listing) === null) return null;
  return { generation: null, console: null, at: null };
}

const isClaimDue = (state: ArchiveState, listing: Listing): boolean =>
  state.takeover !== null && listing.record?.claim !== state.claim && successorIn(state, listing) === null;

/** Returns null unless a console with this state would now begin a takeover. Writes nothing. */
export async function listBeforeClaim(store: ArchiveStore, state: ArchiveState): Promise<Listing | null> {
  const listing = await listLocation(store, state);
  return isClaimDue(state, listing) ? listing : null;
}

/** Calls must not overlap. They reject if the location cannot be read or written. */
export class Generations {
  constructor(
    private readonly store: ArchiveStore,
    private readonly holder: StateHolder,
    /** This console's name, and the time. */
    private readonly self: () => Pick<GenerationRecord, 'console' | 'at'>,
    /** Returns the console that a takeover would replace, if it may be alive. */
    private readonly findIncumbent: (listing: Listing) => Promise<Pick<Successor, 'console'> | null>,
  ) {}

  /** Completes a takeover that waits, and sets `replacedBy` unless this console is current. Only a takeover clears that. */
  async check(mayBeEmpty = false): Promise<Listing> {
    const { holder } = this;
    const listing = await this.claimIfDue(await this.yieldToIncumbent());
    const { state } = holder;
    if (
      !mayBeEmpty &&
      listing.archives.length === 0 &&
      listing.generation === 0 &&
      state.last?.location === this.store.location
    )
      throw new Error(
        `${this.store.location} has none of this console's archives. Check that the right disk is mounted. ` +
          'If they were deleted, choose "Save archive" in Settings.',
      );
    const successor = successorIn(state, listing);
    if (successor !== null) {
      const since = state.replacedBy?.since ?? this.self().at;
      holder.update({ replacedBy: { ...successor, since }, takeover: null });
    } else if (state.takeover !== null) this.becomeCurrent(listing);
    return listing;
  }

  /**
   * Makes this console the current one, whatever data it lacks, unless `approve` rejects. It stays replaced if another one
   * is faster.
   */
  async takeOver(approve?: (listing: Listing) => Promise<void>): Promise<Listing> {
    const { holder } = this;
    const listing = await listLocation(this.store, holder.state);
    await approve?.(listing);
    holder.update({
      claim: newClaim(),
      takeover: { after: listing.generation, isForced: true, isRequested: true },
    });
    return this.check();
  }

  /** Gives up a waiting takeover if the current console may be alive. Returns a listing from after that question. */
  private async yieldToIncumbent(): Promise<Listing> {
    const { holder } = this;
    let vacant: number | null = null;
    for (;;) {
      const listing = await listLocation(this.store, holder.state);
      const isRequested = holder.state.takeover?.isRequested === true;
      if (isRequested || vacant === listing.generation || !isClaimDue(holder.state, listing)) return listing;
      const incumbent = await this.findIncumbent(listing);
      vacant = listing.generation;
      if (incumbent === null) continue;
      const replacedBy = { generation: null, console: incumbent.console, at: null, since: this.self().at };
      holder.update({ replacedBy, takeover: null });
    }
  }

  private async claimIfDue(listing: Listing): Promise<Listing> {
    const { state } = this.holder;
    const { installation, takeover, claim } = state;
    if (takeover === null || !isClaimDue(state, listing)) return listing;
    // After a crash or a lost reply, the stored claim shows that the record is this console's own.
    this.holder.update({ takeover: { ...takeover, after: listing.generation } });
    const name = recordName(installation, Math.max(listing.generation, state.generation) + 1);
    const kept = [...state.pinned, ...(listing.record?.pinned ?? []), unknownArchive(state, listing)?.name];
    const pinned = listing.archives.map((one) => one.name).filter((one) => kept.includes(one));
    await this.store.create(
      name,
      JSON.stringify({ claim, pinned, ...this.self() } satisfies GenerationRecord),
    );
    return listLocation(this.store, this.holder.state);
  }

  private becomeCurrent(listing: Listing): void {
    const { state } = this.holder;
    if (listing.record?.claim !== state.claim)
      throw new Error(`${this.store.location} does not list the record of this console's takeover yet.`);
    const abandoned = unknownArchive(state, listing);
    this.holder.update({
      generation: listing.generation,
      takeover: null,
      replacedBy: null,
      last: null,
      pinned: [
        ...new Set([
          ...state.pinned,
          ...listing.record.pinned,
          ...(abandoned === null ? [] : [abandoned.name]),
        ]),
      ],
      ...(state.replacedBy !== null && { confirmedSchedules: [] }),
    });
  }
}
