import { execFileSync } from 'node:child_process';
import { networkInterfaces } from 'node:os';

/**
 * A network for an ensemble on one machine. Each member has its own namespace and address. All are attached to one
 * bridge, as is the host, where the clients run. To drop traffic silently, the sender is given an unused hardware
 * address for the receiver. This needs only iproute2, and works in one direction.
 */

/** Node 0 is the host, the others are server ids. */
export type Node = number;

const nobody = '02:00:00:00:de:ad';
const hostNumber = 254;
let networks = 0;

function ip(...args: readonly string[]): string {
  return execFileSync('ip', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}

/** Returns the first unused network in 198.18.0.0/15, which is reserved for network tests (RFC 2544). */
function freePrefix(): string {
  const used = new Set(
    Object.values(networkInterfaces())
      .flatMap((addresses) => addresses ?? [])
      .map(({ address }) => address.slice(0, address.lastIndexOf('.'))),
  );
  for (let third = process.pid % 256, tries = 0; tries < 256; third = (third + 1) % 256, tries += 1)
    if (!used.has(`198.18.${third}`)) return `198.18.${third}`;
  throw new Error('every network of 198.18.0.0/16 is in use on this machine');
}

export class MemberNetwork {
  private readonly name = `zd${process.pid}n${(networks += 1)}`;
  private readonly prefix = freePrefix();
  private readonly lost = new Set<string>();
  private readonly atExit = (): void => this.remove();

  /** Needs root. Throws with the output of `ip` if the system lacks bridges, veth pairs or namespaces. */
  constructor(private readonly size: number) {
    if (process.getuid?.() !== 0)
      throw new Error(
        'Faults of the network need network namespaces, which only root can make: run this with sudo.',
      );
    process.on('exit', this.atExit);
    ip('link', 'add', this.name, 'type', 'bridge');
    ip('addr', 'add', `${this.address(0)}/24`, 'dev', this.name);
    ip('link', 'set', this.name, 'up');
    for (const id of this.ids()) this.add(id);
  }

  private *ids(): Iterable<number> {
    for (let id = 1; id <= this.size; id += 1) yield id;
  }

  private space(id: number): string {
    return `${this.name}-${id}`;
  }

  private add(id: number): void {
    const outer = `${this.name}v${id}`;
    ip('netns', 'add', this.space(id));
    ip('link', 'add', outer, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', this.space(id));
    ip('link', 'set', outer, 'master', this.name, 'up');
    ip('-n', this.space(id), 'addr', 'add', `${this.address(id)}/24`, 'dev', 'eth0');
    ip('-n', this.space(id), 'link', 'set', 'eth0', 'up');
    ip('-n', this.space(id), 'link', 'set', 'lo', 'up');
  }

  address(node: Node): string {
    return `${this.prefix}.${node === 0 ? hostNumber : node}`;
  }

  /** Returns a command prefix that runs a command in this member's namespace, without an extra process. */
  wrap(id: number): readonly string[] {
    return ['nsenter', `--net=/run/netns/${this.space(id)}`];
  }

  private neighbour(from: Node, ...args: readonly string[]): void {
    const at = from === 0 ? ['neigh'] : ['-n', this.space(from), 'neigh'];
    ip(...at, ...args, 'dev', from === 0 ? this.name : 'eth0');
  }

  /** Drops all further traffic from `from` to `to`. */
  lose(from: Node, to: Node): void {
    this.neighbour(from, 'replace', this.address(to), 'lladdr', nobody, 'nud', 'permanent');
    this.lost.add(`${from} ${to}`);
  }

  /** Stops dropping traffic. */
  heal(): void {
    for (const pair of this.lost) {
      const [from, to] = pair.split(' ').map(Number) as [Node, Node];
      this.neighbour(from, 'del', this.address(to));
    }
    this.lost.clear();
  }

  remove(): void {
    process.off('exit', this.atExit);
    for (const id of this.ids()) {
      try {
        ip('netns', 'del', this.space(id));
      } catch {
        // The namespace was never created.
      }
    }
    try {
      ip('link', 'del', this.name);
    } catch {
      // The bridge was never created.
    }
  }
}
