import { randomUUID } from 'node:crypto';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { ancestorPaths, joinPath } from '@/lib/protocol/path';
import type { Random } from '../../../../sim/random';

/** Applications that register in a real tree, and a reader of that tree which shares no code with the console. */

export const root = '/registry';

interface Instance {
  readonly host: string;
  readonly paths: readonly string[];
}

interface Application {
  readonly name: string;
  /** `urls`: Dubbo by interface. `address`: Dubbo by application. `uuid`: Spring Cloud. */
  readonly style: 'urls' | 'address' | 'uuid';
  timeout: number;
  instances: Instance[];
}

export class DeploymentWorld {
  private readonly applications: Application[] = ['pay', 'order', 'item', 'cart', 'user', 'shop'].map(
    (name, index) => ({
      name,
      style: (['urls', 'address', 'uuid'] as const)[index % 3]!,
      timeout: 3_000,
      instances: [],
    }),
  );
  private readonly folders = new Set<string>(['/']);
  private starts = 0;

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly random: Random,
  ) {}

  private async register(path: string, value: string): Promise<string> {
    for (const folder of ancestorPaths(path).filter((one) => !this.folders.has(one))) {
      await this.client.create(folder, Buffer.alloc(0), openAcl, 'persistent');
      this.folders.add(folder);
    }
    await this.client.create(path, Buffer.from(value), openAcl, 'ephemeral');
    return path;
  }

  private async start(
    application: Application,
    host = `10.0.${(this.starts >> 8) + 1}.${this.starts & 255}`,
  ): Promise<void> {
    const { name, style, timeout } = application;
    const timestamp = 1_798_860_000_000 + (this.starts += 1);
    const query = `application=${name}&pid=${this.starts}&timeout=${timeout}&timestamp=${timestamp}`;
    const url = (side: string, base: string, type: string) =>
      `${root}/dubbo/${type}/${side}s/${encodeURIComponent(`${base}/${type}?${query}&interface=${type}&side=${side}`)}`;
    const id = style === 'uuid' ? randomUUID() : `${host}:20880`;
    const payload = {
      metadata: { timeout: String(timeout), timestamp: String(timestamp), self: `http://${host}/` },
    };
    const value = JSON.stringify({
      name,
      id,
      address: host,
      port: 20_880,
      payload,
      registrationTimeUTC: timestamp,
    });
    const paths = [await this.register(url('consumer', `consumer://${host}`, 'com.example.Shared'), host)];
    if (style !== 'urls') paths.push(await this.register(`${root}/services/${name}/${id}`, value));
    // Two applications provide the same interface.
    for (const type of style === 'urls' ? [`com.example.${name}.Api`, 'com.example.Shared'] : [])
      paths.push(await this.register(url('provider', `dubbo://${host}:20880`, type), host));
    application.instances.push({ host, paths });
  }

  private async stop(application: Application, instance: Instance): Promise<void> {
    application.instances = application.instances.filter((one) => one !== instance);
    for (const path of instance.paths) await this.client.delete(path, -1);
  }

  async fill(): Promise<void> {
    for (const application of this.applications)
      for (let count = this.random.int(1, 4); count > 0; count -= 1) await this.start(application);
  }

  /** One deployment, loss or new instance. */
  async step(): Promise<void> {
    const { random } = this;
    const application = random.pick(this.applications);
    const event = random.pick(['restart', 'move', 'move', 'timeout', 'lose', 'add'] as const);
    if (event === 'add' || application.instances.length === 0) return this.start(application);
    if (event === 'lose') return this.stop(application, random.pick(application.instances));
    if (event === 'timeout') application.timeout = random.pick([300, 3_000, 5_000]);
    const moves = event === 'move' || (event === 'timeout' && random.chance(0.5));
    for (const instance of application.instances.slice()) {
      if (moves) await this.start(application);
      await this.stop(application, instance);
      if (!moves) await this.start(application, instance.host);
    }
  }
}

/** The timeout of each address of each application. */
export type Instances = Map<string, Map<string, string>>;

export async function realInstances(
  client: ZooKeeperClient,
  path = root,
  found: Instances = new Map(),
): Promise<Instances> {
  const add = (name: string, address: string, timeout: string) =>
    found.set(name, (found.get(name) ?? new Map<string, string>()).set(address, timeout));
  for (const name of (await client.getChildren(path)).value.children) {
    const child = joinPath(path, name);
    if (path.endsWith('/providers')) {
      const { host, searchParams } = new URL(decodeURIComponent(name));
      add(searchParams.get('application')!, host, searchParams.get('timeout')!);
    } else if (path.startsWith(`${root}/services/`)) {
      const value = JSON.parse(String((await client.getData(child)).value.data));
      add(value.name, `${value.address}:${value.port}`, value.payload.metadata.timeout);
    } else await realInstances(client, child, found);
  }
  return found;
}
