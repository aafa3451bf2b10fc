import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { openAcl } from '@/lib/protocol/data';
import { joinPath, parentPath } from '@/lib/protocol/path';
import { runToEnd, type Child } from '../../../support/child';
import type { Tree } from '../../../support/lens-tree';
import type { Call, Step } from '../../../support/lens-trees/dubbo-calls';
import { linesOf } from '../../../support/lens-trees/recorded';
import { plantedTree } from '../../../support/planted-tree';
import { until } from '../../../support/wait';
import { classPathOf } from '../archives.ts';
import { printed, properties, Stage } from '../stage';
import {
  archiveOf,
  interfaceOf,
  type Application,
  type Consumer,
  type Provider,
  type Scene,
  type ServiceSettings,
  type Setup,
  type Znodes,
} from './scene';

/** Each application has an address of this network on loopback, because the lens warns about 127.0.0.1. */
const network = '192.0.2';
/** Applications that start at the same time. With more, Dubbo's own timeouts can pass on a busy machine. */
const startsAtOnce = 3;
/** No consumer needs the definitions of methods. The console reads only which providers have written one. */
const definitions = /^\/[^/]+\/metadata\/(com\.example|org\.apache)\./;

async function startAll<Value>(
  applications: Readonly<Record<string, Value>>,
  start: (name: string, application: Value) => Promise<void>,
): Promise<void> {
  const waiting = Object.entries(applications).values();
  const startNext = async (): Promise<void> => {
    for (const [name, application] of waiting) await start(name, application);
  };
  await Promise.all(Array.from({ length: startsAtOnce }, startNext));
}

/** Runs the applications of one setup. */
class Play {
  constructor(
    private readonly stage: Stage,
    private readonly setup: Setup,
  ) {}

  readonly addressOf = (name: string): string => {
    const names = Object.keys({ ...this.setup.providers, ...this.setup.consumers });
    if (!names.includes(name)) throw new RangeError(`The setup has no application ${name}.`);
    return `${network}.${names.indexOf(name) + 10}`;
  };

  async compile(): Promise<void> {
    const sources = this.setup.scenes.map(({ name }) => {
      const type = interfaceOf(name).split('.').at(-1)!;
      const source = `package com.example.judge; public interface ${type} extends shop.DubboCalls.Callee {}`;
      return this.stage.file(`interfaces/${type}.java`, source);
    });
    await this.stage.compile('DubboCalls', ...(await Promise.all(sources)));
  }

  async write(znodes: Znodes = {}): Promise<void> {
    const { client } = this.stage;
    await client.sync('/');
    for (const [at, value] of Object.entries(znodes)) {
      if (value === null) await client.delete(at, -1);
      else {
        await this.createMissing(at);
        await client.setData(at, Buffer.from(value), -1);
      }
    }
  }

  private async createMissing(at: string): Promise<void> {
    if ((await this.stage.client.exists(at)).value !== null) return;
    await this.createMissing(parentPath(at));
    await this.stage.client.create(at, null, openAcl, 'persistent');
  }

  private async start(
    name: string,
    application: Application,
    settingsIn: (scene: Scene) => ServiceSettings | undefined,
    args: readonly string[],
  ): Promise<Child> {
    const { stage } = this;
    const plan = this.setup.scenes.flatMap((scene) => {
      const settings = settingsIn(scene);
      if (settings === undefined) return [];
      const pairs = Object.entries({ interface: interfaceOf(scene.name), ...settings });
      return `${pairs.map((pair) => pair.join('=')).join('\t')}\n`;
    });
    await stage.file(`${name}.plan`, plan.join(''));
    const address = this.addressOf(name);
    const registry = Object.entries(application.registry ?? {}).map((pair) => `&${pair.join('=')}`);
    const members = `zookeeper://${stage.connect.replace(',', '?backup=')}`;
    const second =
      application.secondGroup === undefined ? [] : [`${members}&group=${application.secondGroup}`];
    const urls = [members + registry.join(''), ...second];
    const child = stage.start(
      '-cp',
      `${stage.dir}:${await classPathOf(archiveOf[application.release])}`,
      // The serialization of Dubbo 2.7 reads the fields of BigDecimal.
      '--add-opens=java.base/java.math=ALL-UNNAMED',
      ...properties({ DUBBO_IP_TO_BIND: address, DUBBO_IP_TO_REGISTRY: address, ...application.properties }),
      'shop.DubboCalls',
      name,
      urls.join(' '),
      ...args,
    );
    await printed(child, `${name} is ready`);
    return child;
  }

  async provide(name: string, provider: Provider): Promise<void> {
    const { protocols = ['dubbo:20880'], isKilled, editInstance } = provider;
    const child = await this.start(name, provider, ({ offers }) => offers[name], ['provider', ...protocols]);
    if (isKilled) await child.kill();
    if (editInstance === undefined) return;
    const at = joinPath(`/services/${name}`, `${this.addressOf(name)}:20880`);
    await this.stage.client.sync(at);
    const { data } = (await this.stage.client.getData(at)).value;
    const instance = JSON.parse(Buffer.from(data!).toString()) as {
      payload: { metadata: Record<string, string> };
    };
    editInstance(instance.payload.metadata);
    await this.write({ [at]: JSON.stringify(instance) });
  }

  async killedSessionsExpire(): Promise<void> {
    for (const [name, { isKilled }] of Object.entries(this.setup.providers)) {
      if (!isKilled) continue;
      const isGone = async () =>
        !Object.keys(await this.tree()).some((at) => at.includes(this.addressOf(name)));
      await until(
        `the session of ${name} expires`,
        async () => (await isGone()) || undefined,
        undefined,
        1_000,
      );
    }
  }

  async consume(name: string, consumer: Consumer): Promise<Call[]> {
    const asksIn = ({ outcomes, asks = {} }: Scene) => (name in outcomes ? asks : undefined);
    await this.start(name, consumer, asksIn, ['consumer']);
    const lines = (await readFile(path.join(this.stage.dir, `${name}.errors`), 'utf8')).split('\n');
    const errors = new Map(lines.map((line) => line.split('\t') as [string, string]));
    return this.setup.scenes.filter(asksIn).map(({ name: scene, outcomes, asks = {} }) => ({
      scene,
      cause: outcomes[name] ?? null,
      release: consumer.release,
      application: name,
      root: `/${consumer.registry?.group ?? 'dubbo'}`,
      interface: interfaceOf(scene),
      version: asks.version ?? '',
      group: asks.group ?? '',
      protocol: asks.protocol ?? '',
      step:
        asks['migration.step'] === undefined
          ? (consumer.step ?? '')
          : (`${asks['migration.step']} URL` as Step),
      check: asks.check === 'true',
      error: errors.get(interfaceOf(scene)) ?? null,
    }));
  }

  async tree(): Promise<Tree> {
    await this.stage.client.sync('/');
    const znodes = Object.entries(await plantedTree(this.stage.client));
    return Object.fromEntries(
      znodes.flatMap(([at, znode]) =>
        !definitions.test(at) ? [[at, znode]] : /\/provider\/[^/]+$/.test(at) ? [[at, { owner: 0n }]] : [],
      ),
    );
  }

  /** Dubbo writes them in the background. They show which application an unmapped interface belongs to. */
  async definitionsAppear(): Promise<void> {
    for (const { name, outcomes } of this.setup.scenes) {
      if (!Object.values(outcomes).includes('mapping')) continue;
      const exists = async () =>
        Object.keys(await this.tree()).some((at) => at.includes(`/metadata/${interfaceOf(name)}/`));
      await until(`the definition of ${name}`, async () => (await exists()) || undefined, undefined, 1_000);
    }
  }
}

/** Lets each consumer call its scenes once, and reads the tree while the applications still run. */
export async function play(setup: Setup): Promise<{ tree: Tree; calls: Call[] }> {
  const stage = await Stage.set('dubbo');
  await runToEnd('ip', ['address', 'replace', `${network}.1/24`, 'dev', 'lo']);
  const run = new Play(stage, setup);
  await run.compile();
  await run.write(setup.rules);
  for (const { name, rules } of setup.scenes) await run.write(rules?.(interfaceOf(name)));
  await startAll(setup.providers, (name, provider) => run.provide(name, provider));
  await run.killedSessionsExpire();
  await run.definitionsAppear();
  for (const { name, edits } of setup.scenes) await run.write(edits?.(interfaceOf(name), run.addressOf));
  const calls: Call[] = [];
  await startAll(
    setup.consumers,
    async (name, consumer) => void calls.push(...(await run.consume(name, consumer))),
  );
  const keyOf = (call: Call): string => `${call.interface} ${call.application}`;
  calls.sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
  const tree = await run.tree();
  // The folder stays if the test fails.
  await stage.file('calls.tsv', linesOf(tree));
  await stage.file('calls.json', JSON.stringify(calls, null, 1));
  return { tree, calls };
}
