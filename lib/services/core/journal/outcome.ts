import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { LostReason, OutcomeCheck } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { currentSight } from '../access/sight';
import type { ClusterSession } from '../clusters/sessions';
import { lookAt, type Found } from './look';
import { outcomeOf, type Now, type Outcome, type SentChange } from './outcome-of';

/**
 * A write whose answer was lost: the console looks what became of it. Before looking it waits for the member to catch
 * up with the leader, so that what it then reads is what was decided.
 */

/** How long the look may take in all; the page is told "unreachable" after that. */
const checkMs = 6_000;
const retryEveryMs = 300;

/** OUTCOME_UNKNOWN with what was found out (details.check). */
export class LostAnswer extends ApiError {
  constructor(
    message: string,
    readonly check: OutcomeCheck,
    path: string,
    cause: unknown,
    /** The znode as the change left it, where it was made and left one. */
    readonly left: Found | null,
  ) {
    super('OUTCOME_UNKNOWN', message, { path, check }, { cause });
  }
}

const sentences: Record<OutcomeCheck['found'], string> = {
  applied: 'The console looked again: the change did happen',
  notApplied: 'The console looked again: the change did not happen',
  unclear: 'The console looked again and cannot tell',
  unreachable: 'The console could not look again',
};

const reasons: Record<LostReason, string> = {
  created: 'the node is there',
  saved: 'it is as it was to be',
  deleted: 'the node is gone',
  notCreated: 'nothing was created there',
  existed: 'there is another node, which this change did not create',
  notSaved: 'it still has the version that the change was to replace',
  overtaken: 'someone else changed that version first',
  notDeleted: 'the node still exists',
  absent: 'there is no such node, but it may have been created and deleted since',
  alike: 'several new nodes may be the one',
  changed: 'it was changed again since',
  gone: 'the node no longer exists',
  hidden: 'the console may not read what would tell it',
  replaced: 'the node was deleted and created anew since',
  unreachable: 'there is no connection',
};

export const reasonSentence = (why: LostReason): string => reasons[why];

export interface Ways {
  /** Reads what tells the outcome, where that is not the znode itself. */
  readonly look?: (client: ZooKeeperClient) => Promise<Now<Found>>;
  /** What the change is about for its reader, where that is not the znode that it writes. */
  readonly about?: string;
}

/** Its reader knows of no znode that was created or deleted. */
function asSaved({ found, why }: Outcome): LostReason {
  if (found === 'applied') return 'saved';
  if (found === 'unclear') return why === 'hidden' ? why : 'changed';
  return why === 'existed' || why === 'overtaken' ? 'overtaken' : 'notSaved';
}

async function look(
  session: ClusterSession,
  change: SentChange,
  ways: Ways,
): Promise<Outcome<Found> | Error> {
  const deadline = performance.now() + checkMs;
  for (;;) {
    try {
      const client = session.use();
      await client.sync(change.path);
      return outcomeOf(change, await (ways.look?.(client) ?? lookAt(client, change)));
    } catch (error) {
      if (!isConnectionFault(error) || performance.now() + retryEveryMs > deadline) return error as Error;
      await new Promise((resolve) => setTimeout(resolve, retryEveryMs));
    }
  }
}

/** Runs a write; if its answer is lost, throws OUTCOME_UNKNOWN with what became of it (details.check). */
export async function withOutcome<T>(
  session: ClusterSession,
  change: SentChange,
  write: (client: ZooKeeperClient) => Promise<T>,
  ways: Ways = {},
): Promise<T> {
  try {
    return await write(session.use());
  } catch (error) {
    if (!isConnectionFault(error, 'outcomeUnknown')) throw error;
    const path = ways.about ?? change.path;
    const outcome = await look(session, change, ways);
    const why =
      outcome instanceof Error ? 'unreachable' : ways.about === undefined ? outcome.why : asSaved(outcome);
    const check: OutcomeCheck =
      outcome instanceof Error
        ? { found: 'unreachable', why, message: outcome.message, path: null, stat: null }
        : {
            found: outcome.found,
            why,
            message: reasonSentence(why),
            path: ways.about ?? outcome.node?.path ?? path,
            // It has figures of all children.
            stat: currentSight(session.settings.id).seesBelow(path) ? (outcome.node?.stat ?? null) : null,
          };
    const left = outcome instanceof Error || outcome.found !== 'applied' ? null : outcome.node;
    throw new LostAnswer(
      `The change to ${path} was sent and its answer was lost (${error.message}). ${sentences[check.found]}: ${check.message}.`,
      check,
      path,
      error,
      change.kind === 'delete' ? null : left,
    );
  }
}
