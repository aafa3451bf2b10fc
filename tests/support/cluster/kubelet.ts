import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { MemberNetwork } from '../../faults/network';
import { type Child, startChild } from '../child';
import { environmentOf, type Manifest, type StatefulSet } from '../kubernetes';
import { root } from '../member';
import type { ControlPlane } from './control-plane';

/**
 * Replaces the scheduler and the kubelet of one namespace. It runs each member's entrypoint, command and readiness
 * probe as local processes, in a network namespace with the cluster's host names. Only the volumes' paths are replaced.
 */

type Template = StatefulSet['spec']['template'];

interface Pod {
  readonly metadata: Template['metadata'] & {
    readonly name: string;
    readonly uid: string;
    readonly deletionTimestamp?: string;
  };
  readonly spec: Template['spec'] & { readonly nodeName?: string; readonly subdomain: string };
  readonly status: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

const syncIntervalMs = 300;
const idOf = (pod: Pod): number => Number(pod.metadata.labels['apps.kubernetes.io/pod-index']);

export class Kubelet {
  /** The numbers of pods whose containers cannot start, as on a failed node. */
  readonly blocked = new Set<number>();
  /** The last output of each pod's readiness probe, which Kubernetes shows as an event. */
  readonly probed = new Map<number, string>();
  private readonly containers = new Map<string, Child>();
  private readonly started: (readonly [id: number, child: Child])[] = [];
  private readonly api: string;
  private readonly running: Promise<void>;
  private isStopped = false;

  constructor(
    private readonly plane: ControlPlane,
    private readonly network: MemberNetwork,
    private readonly namespace: string,
    private readonly home: string,
  ) {
    this.api = `/api/v1/namespaces/${namespace}`;
    this.running = this.run();
  }

  /** The output of all containers that this pod number, or any, has had. */
  logs(id?: number): string {
    return this.started.flatMap(([one, child]) => (one === (id ?? one) ? child.output() : [])).join('');
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.running.finally(() => Promise.all(this.started.map(([, child]) => child.kill())));
  }

  private async run(): Promise<void> {
    while (!this.isStopped) {
      const { items } = await this.plane.get<{ items: Pod[] }>(`${this.api}/pods`);
      const members = items.filter(({ spec }) => spec.containers[0].args[0] === 'zkServer');
      await Promise.all(members.map((pod) => this.sync(pod).catch(ignoreRace)));
      await delay(syncIntervalMs);
    }
  }

  private async sync(pod: Pod): Promise<void> {
    const { name, uid, deletionTimestamp } = pod.metadata;
    const address = `${this.api}/pods/${name}`;
    const container = this.containers.get(uid);
    if (deletionTimestamp !== undefined) {
      await container?.stop();
      this.probed.delete(idOf(pod));
      await this.plane.send('DELETE', address, { gracePeriodSeconds: 0, preconditions: { uid } });
    } else if (pod.spec.nodeName === undefined) {
      await this.plane.send('POST', `${address}/binding`, {
        metadata: { name, uid },
        target: { name: 'node' },
      });
    } else if (container !== undefined || !this.blocked.has(idOf(pod))) {
      if (container?.running() !== true) await this.startContainer(pod);
      const status = (await this.isReady(pod)) ? 'True' : 'False';
      if (pod.status.conditions?.find(({ type }) => type === 'Ready')?.status === status) return;
      const conditions = [{ type: 'Ready', status, lastTransitionTime: new Date().toISOString() }];
      await this.plane.patch(`${address}/status`, {
        metadata: { uid },
        status: { phase: 'Running', conditions },
      });
    }
  }

  /** A pod's own folders are named by its uid, and its volume by its name. */
  private environment(pod: Pod): Record<string, string> {
    const own = path.join(this.home, pod.metadata.uid);
    const data = path.join(this.home, `data-${pod.metadata.name}`);
    return {
      ...environmentOf({ spec: { template: pod } }, idOf(pod)),
      ZOOCFGDIR: own,
      ZOO_CONF_DIR: own,
      ZOO_LOG_DIR: own,
      ZOO_DATA_DIR: data,
      ZOO_DATA_LOG_DIR: data,
    };
  }

  private async startContainer(pod: Pod): Promise<void> {
    const id = idOf(pod);
    const env = this.environment(pod);
    mkdirSync(env.ZOOCFGDIR!, { recursive: true });
    for (const { configMap } of pod.spec.volumes) {
      if (configMap === undefined) continue;
      const { data } = await this.plane.get<Manifest>(`${this.api}/configmaps/${configMap.name}`);
      const config = data!['zoo.cfg']!.replace('dataDir=/data', `dataDir=${env.ZOO_DATA_DIR}`);
      writeFileSync(path.join(env.ZOOCFGDIR!, 'zoo.cfg'), config);
    }
    const hosts = path.join(env.ZOOCFGDIR!, 'hosts');
    const lines = [1, 2, 3, 4, 5, 6, 7].map((other) => {
      const host = `${pod.metadata.name.replace(/\d+$/, String(other))}.${pod.spec.subdomain}`;
      return `${this.network.address(other)} ${host} ${host}.${this.namespace}.svc.cluster.local\n`;
    });
    writeFileSync(hosts, `127.0.0.1 localhost\n${lines.join('')}`);
    // For root, the entrypoint hands a command named zkServer over to user 1000, who cannot read this checkout.
    const [program, ...args] = pod.spec.containers[0].args;
    const command = [
      path.join(root, 'server/deploy/docker-entrypoint.sh'),
      'bash',
      path.join(root, 'server/bin', program!),
      ...args,
    ];
    const withHosts = ['--mount', 'sh', '-c', 'mount --bind "$0" /etc/hosts && exec "$@"', hosts];
    const child = startChild('unshare', [...withHosts, ...this.network.wrap(id), ...command], { env });
    this.containers.set(pod.metadata.uid, child);
    this.started.push([id, child]);
  }

  private async isReady(pod: Pod): Promise<boolean> {
    const probe = pod.spec.containers[0].readinessProbe;
    if (!('exec' in probe)) throw new Error('The readiness probe is not a command.');
    const [program, ...args] = probe.exec.command;
    const [wrapper, ...words] = [
      ...this.network.wrap(idOf(pod)),
      path.join(root, 'server/deploy', program!),
      ...args,
    ];
    const child = startChild(wrapper!, words, { env: this.environment(pod) });
    const code = await child.exited;
    this.probed.set(idOf(pod), child.output());
    return code === 0;
  }
}

/** The controller may replace a pod at any time. The next round sees that. */
function ignoreRace(error: unknown): void {
  if (!/^(404|409) |metadata\.uid/.test((error as Error).message)) throw error;
}
