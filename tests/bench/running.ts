import { startMember, type MemberKind } from '../support/member';
import { startThree } from './ensemble';
import type { Target } from './throughput';

/** A standalone server or an ensemble, which keeps running between loads. */
export interface Running {
  readonly target: Target;
  stop(): Promise<void>;
}

export async function startMembers(kind: MemberKind, size: 1 | 3, heapMb: number): Promise<Running> {
  if (size === 1) {
    const member = await startMember(kind, { heapMb });
    return { target: { ports: [member.port], pids: [member.child.pid] }, stop: () => member.stop() };
  }
  const ensemble = await startThree(kind, heapMb);
  const leader = await ensemble.leader();
  // A single client connects to the first member. That is a follower, where a write takes the longer route.
  const members = [...ensemble.members.filter((member) => member !== leader), leader];
  const target = { ports: members.map(({ port }) => port), pids: members.map(({ pid }) => pid) };
  return { target, stop: () => ensemble.stop() };
}
