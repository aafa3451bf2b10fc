import { parseQuorumText } from '@/server/quorum/quorum-config';
import type { SimMember } from '../member';
import type { World } from '../world';

const listOf = (size: number): string =>
  parseQuorumText(
    Array.from({ length: size }, (_, index) => `server.${index + 1}=m${index + 1}:2888:3888;2181`).join('\n'),
  ).toText();

export const isReady = (member: SimMember): boolean => member.isUp && member.pipeline?.isServing === true;

interface Pod {
  /** The size of the list in the pod's template. */
  readonly revision: number;
  isTerminating: boolean;
}

/**
 * The StatefulSet controller with `podManagementPolicy: Parallel`, and the kubelet. It adds and removes pods at once. It
 * replaces the others from the highest number down, each after those above it are ready.
 */
export class StatefulSet {
  replicas = 0;
  /** The size of the server list. `kubectl scale` changes only `replicas`. */
  size = 0;
  /** How long a new pod takes to start. */
  startMs: () => number;
  /** Pods that cannot start, as on a failed node. */
  readonly unschedulable = new Set<SimMember>();
  private readonly pods = new Map<SimMember, Pod>();

  constructor(
    private readonly world: World,
    private readonly members: readonly SimMember[],
  ) {
    this.startMs = () => world.random.int(10, 1_500);
    this.reconcile();
  }

  get wanted(): readonly SimMember[] {
    return this.members.slice(0, this.replicas);
  }

  get isRolledOut(): boolean {
    const isDone = ([member, pod]: [SimMember, Pod]): boolean =>
      pod.revision === this.size && !pod.isTerminating && isReady(member) && member.serverId <= this.replicas;
    return this.pods.size === this.replicas && [...this.pods].every(isDone);
  }

  apply(size: number, replicas = size): void {
    this.world.log(() => `apply a list of ${size} with ${replicas} replicas`);
    this.size = size;
    this.replicas = replicas;
  }

  delete(member: SimMember): void {
    const pod = this.pods.get(member);
    if (pod === undefined || pod.isTerminating) return;
    pod.isTerminating = true;
    this.world.after(this.world.random.int(0, 300), () => {
      member.crash('with its pod');
      this.pods.delete(member);
    });
  }

  /** The container starts again in its pod. It keeps its list if that is in a variable, or in a ConfigMap that is not updated yet. */
  restartContainer(member: SimMember): void {
    const pod = this.pods.get(member);
    member.crash('in its pod');
    if (pod !== undefined) this.startLater(member, pod, this.world.random.pick([pod.revision, this.size]));
  }

  private startLater(member: SimMember, pod: Pod, size: number): void {
    this.world.after(this.startMs(), () => {
      if (this.pods.get(member) !== pod || member.isUp) return;
      // A member that is not in its own list exits.
      if (this.unschedulable.has(member) || member.serverId > size)
        return this.startLater(member, pod, this.size);
      member.platter.config = listOf(size);
      member.start();
    });
  }

  private reconcile(): void {
    this.world.after(50, () => this.reconcile());
    for (const member of this.members.slice(this.replicas)) this.delete(member);
    for (const member of this.wanted.filter((one) => !this.pods.has(one))) {
      const pod = { revision: this.size, isTerminating: false };
      this.pods.set(member, pod);
      this.startLater(member, pod, this.size);
    }
    for (const member of this.wanted.toReversed()) {
      const pod = this.pods.get(member)!;
      if (pod.revision !== this.size) return this.delete(member);
      if (pod.isTerminating || !isReady(member)) return;
    }
  }
}
