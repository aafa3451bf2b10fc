import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { OutcomeEvidence, OutcomeCheck } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { pause } from '@/lib/client/run-after';
import { currentVisibility } from '../access/visibility';
import type { ClusterSession } from '../clusters/sessions';
import { observeChange, type ObservedNodeWithStat } from './observe';
import { outcomeOf, type ObservedState, type Outcome, type SentChange } from './outcome-of';

/** Determines the outcome of a write whose reply was lost. It syncs first, so that it reads the committed state. */

/** The total time for the check. After that, the result is "unreachable". */
const checkMs = 6_000;
const retryEveryMs = 300;

/** OUTCOME_UNKNOWN with the result of the check in `details.check`. */
export class LostReplyError extends ApiError {
  constructor(
    message: string,
    readonly check: OutcomeCheck,
    path: string,
    cause: unknown,
    /** The resulting znode, if the change was applied and left one. */
    readonly left: ObservedNodeWithStat | null,
  ) {
    super('OUTCOME_UNKNOWN', message, { path, check }, { cause });
  }
}

const sentences: Record<OutcomeCheck['found'], string> = {
  applied: 'The console checked: the change did happen',
  notApplied: 'The console checked: the change did not happen',
  unclear: 'The console checked but cannot determine the outcome',
  unreachable: 'The console could not check the outcome',
};

const reasons: Record<OutcomeEvidence, string> = {
  created: 'the node is there',
  saved: 'it has the intended content',
  deleted: 'the node is gone',
  notCreated: 'nothing was created there',
  existed: 'there is another node, which this change did not create',
  notSaved: 'it still has the version that the change was to replace',
  overtaken: 'someone else changed that version first',
  notDeleted: 'the node still exists',
  absent: 'there is no such node, but it may have been created and deleted since',
  alike: 'several new nodes match this change',
  changed: 'it was changed again since',
  gone: 'the node no longer exists',
  hidden: 'the console lacks the permission to read the result',
  replaced: 'the node was deleted and created again since',
  unreachable: 'there is no connection',
};

export const reasonSentence = (why: OutcomeEvidence): string => reasons[why];

export interface OutcomeCheckOptions {
  /** A custom reader, for a change whose outcome the znode alone does not show. */
  readonly observe?: (client: ZooKeeperClient) => Promise<ObservedState<ObservedNodeWithStat>>;
  /** The path to show to the user, if it differs from the znode that is written. */
  readonly about?: string;
}

/** Rephrases the reason as a save, because the user is unaware that a znode was created or deleted. */
function asSaved({ found, why }: Outcome): OutcomeEvidence {
  if (found === 'applied') return 'saved';
  if (found === 'unclear') return why === 'hidden' ? why : 'changed';
  return why === 'existed' || why === 'overtaken' ? 'overtaken' : 'notSaved';
}

async function readOutcome(
  session: ClusterSession,
  change: SentChange,
  options: OutcomeCheckOptions,
): Promise<Outcome<ObservedNodeWithStat> | Error> {
  const deadline = performance.now() + checkMs;
  for (;;) {
    try {
      const client = session.use();
      await client.sync(change.path);
      return outcomeOf(change, await (options.observe?.(client) ?? observeChange(client, change)));
    } catch (error) {
      if (!isConnectionFault(error) || performance.now() + retryEveryMs > deadline) return error as Error;
      await pause(retryEveryMs);
    }
  }
}

/** Runs a write. If its reply is lost, throws OUTCOME_UNKNOWN with the result of the check. */
export async function withOutcome<T>(
  session: ClusterSession,
  change: SentChange,
  write: (client: ZooKeeperClient) => Promise<T>,
  options: OutcomeCheckOptions = {},
): Promise<T> {
  try {
    return await write(session.use());
  } catch (error) {
    if (!isConnectionFault(error, 'outcomeUnknown')) throw error;
    const path = options.about ?? change.path;
    const outcome = await readOutcome(session, change, options);
    const why =
      outcome instanceof Error ? 'unreachable' : options.about === undefined ? outcome.why : asSaved(outcome);
    const check: OutcomeCheck =
      outcome instanceof Error
        ? { found: 'unreachable', why, message: outcome.message, path: null, stat: null }
        : {
            found: outcome.found,
            why,
            message: reasonSentence(why),
            path: options.about ?? outcome.node?.path ?? path,
            // The Stat counts all children, including hidden ones.
            stat: currentVisibility(session.settings.id).seesBelow(path)
              ? (outcome.node?.stat ?? null)
              : null,
          };
    const left = outcome instanceof Error || outcome.found !== 'applied' ? null : outcome.node;
    throw new LostReplyError(
      `The change to ${path} was sent and its answer was lost (${error.message}). ${sentences[check.found]}: ${check.message}.`,
      check,
      path,
      error,
      change.kind === 'delete' ? null : left,
    );
  }
}
