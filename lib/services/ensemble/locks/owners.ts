import 'server-only';
import type { LockOwner, DeadlockCycle } from '@/lib/api/locks';
import { isSilent, type JoinedSession } from '@/lib/services/core/command-output/join';
import { mayWarn } from '@/lib/api/member-facts/reading-costs';
import type { WaitStep } from './model/deadlocks';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { SessionReading } from '../sessions/session-reading';
import { connectionState, isKnownSilent } from '../sessions/session-state';

function clientOf(reading: SessionReading, facts: JoinedSession, warns: boolean): LockOwner['client'] {
  const state = connectionState(reading, facts);
  if (state !== 'connected') return warns && state === 'disconnected' ? 'gone' : null;
  if (!warns || !isSilent(facts)) return 'live';
  return isKnownSilent(reading, facts) ? 'silent' : null;
}

/** Returns a lookup by unsigned session id. Null means a hidden owner. */
export function ownersAt(reading: SessionReading | null, now: number): (owner: bigint | null) => LockOwner {
  const warns = reading !== null && reading.isFrozen !== true && mayWarn(reading.at, now);
  return (owner) => {
    const facts = owner === null ? undefined : reading?.sessions.get(owner);
    return {
      session: formatSessionId(owner ?? 0n),
      persists: owner === 0n,
      address: facts?.connection?.address ?? null,
      member: facts?.member ?? null,
      client: reading === null || facts === undefined ? null : clientOf(reading, facts, warns),
      idleMs: facts?.idleMs ?? null,
      timeoutMs: facts?.timeoutMs ?? null,
      expiresAt: facts?.expiresAt ?? null,
    };
  };
}

export function deadlocksView(
  cycles: readonly (readonly WaitStep[])[],
  reading: SessionReading | null,
): DeadlockCycle[] {
  return cycles.map((cycle) =>
    cycle.map(({ session, path }) => ({
      session: formatSessionId(session),
      address: reading?.sessions.get(session)?.connection?.address ?? null,
      path,
    })),
  );
}
