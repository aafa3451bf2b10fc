import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import { promisify } from 'node:util';

/** An application's client. It sets the tree up, and reads back what the console and the tools have written. */

interface Acl {
  readonly permission: number;
  readonly id: { readonly scheme: string; readonly id: string };
}
interface Stat {
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: Buffer;
}
type Method = 'create' | 'setData' | 'setACL' | 'remove' | 'getData' | 'getACL' | 'getChildren' | 'exists';
interface Client extends Record<Method, (...args: unknown[]) => void> {
  once(event: 'connected' | 'disconnected', listener: () => void): void;
  connect(): void;
  close(): void;
  addAuthInfo(scheme: string, auth: Buffer): void;
}
// The package's public API. Its declarations in lib/client cover only the parts that the product uses.
const library: {
  createClient(address: string, options: object): Client;
  ACL: new (permission: number, id: unknown) => Acl;
  Id: new (scheme: string, id: string) => unknown;
} = createRequire(import.meta.url)('node-zookeeper-client');

/** The login of this client. A console has it only if its script says so. */
export const ownerLogin = 'owner:secret';
export const ownerId = `owner:${createHash('sha1').update(ownerLogin).digest('base64')}`;
export const ownerAcl = `digest:${ownerId}:rwcda`;

const letters = ['r', 'w', 'c', 'd', 'a'];
const modes = { persistent: 0, ephemeral: 1, sequential: 2 };

/** Reads zkCli's notation, such as `world:anyone:r,ip:10.0.0.1:rw`. */
const parseAcl = (text: string): Acl[] =>
  text.split(',').map((entry) => {
    const [, scheme = '', id = '', granted = ''] = /^(\w+):(.*):(\w*)$/.exec(entry) ?? [];
    const bits = [...granted].reduce((sum, letter) => sum + 2 ** letters.indexOf(letter), 0);
    return new library.ACL(bits, new library.Id(scheme, id));
  });

const aclText = ({ permission, id }: Acl): string =>
  `${id.scheme}:${id.id}:${letters.filter((_, bit) => permission & (2 ** bit)).join('')}`;

export function shownData(data: Buffer | undefined): string | { hex: string } | null {
  if (data === undefined) return null;
  return Buffer.from(data.toString()).equals(data) ? data.toString() : { hex: data.toString('hex') };
}

type Value = string | Buffer | null;
interface CreateOptions {
  readonly acl?: string;
  readonly mode?: keyof typeof modes;
}

export class Application {
  private constructor(private readonly client: Client) {}

  static async connect(address: string): Promise<Application> {
    const client = library.createClient(address, { sessionTimeout: 40_000 });
    client.addAuthInfo('digest', Buffer.from(ownerLogin));
    await new Promise<void>((resolve) => {
      client.once('connected', resolve);
      client.connect();
    });
    return new Application(client);
  }

  close(): void {
    this.client.close();
  }

  #call<Results extends unknown[]>(method: Method, path: string, ...args: unknown[]): Promise<Results> {
    return promisify<Results>((done) =>
      this.client[method](path, ...args, (error: unknown, ...results: Results) =>
        done(error ? new Error(`${method} ${path}: ${error}`) : null, results),
      ),
    )();
  }

  /** Also creates the missing parents, without data. */
  async create(path: string, value: Value = null, options: CreateOptions = {}): Promise<void> {
    const { acl = 'world:anyone:rwcda', mode = 'persistent' } = options;
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (parent !== '' && !(await this.exists(parent))) await this.create(parent);
    const data = value === null ? undefined : Buffer.from(value);
    await this.#call('create', path, data, parseAcl(acl), modes[mode]);
  }

  async fill(values: Readonly<Record<string, Value>>): Promise<void> {
    for (const [path, value] of Object.entries(values)) await this.create(path, value);
  }

  async exists(path: string): Promise<boolean> {
    const [stat] = await this.#call<[Stat | null]>('exists', path);
    return stat !== null;
  }

  async set(path: string, value: string): Promise<void> {
    await this.#call('setData', path, Buffer.from(value), -1);
  }

  async remove(path: string): Promise<void> {
    await this.#call('remove', path, -1);
  }

  /** A list, so that an extra znode is a difference. Clients see a container as persistent. */
  async tree(path: string): Promise<object[]> {
    if (!(await this.exists(path))) return [];
    const [data, stat] = await this.#call<[Buffer | undefined, Stat]>('getData', path);
    const [acl] = await this.#call<[Acl[]]>('getACL', path);
    const [names] = await this.#call<[string[]]>('getChildren', path);
    const znodes: object[] = [
      {
        path,
        data: shownData(data),
        acl: acl.map(aclText).join(','),
        kind: stat.ephemeralOwner.some((byte) => byte !== 0) ? 'ephemeral' : 'persistent',
        versions: `data ${stat.version}, children ${stat.cversion}, ACL ${stat.aversion}`,
      },
    ];
    for (const name of names.sort()) znodes.push(...(await this.tree(`${path}/${name}`)));
    return znodes;
  }
}
