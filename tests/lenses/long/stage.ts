import { mkdir, writeFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { System } from '@/lib/api/applications/systems';
import type { ZooKeeperClient } from '@/lib/client/client';
import { runToEnd, startChild, type Child } from '../../support/child';
import { MixedEnsemble } from '../../support/ensemble-members';
import { factsOf, seenIn, sentences, TreeLook, type Seen, type Tree } from '../../support/lens-tree';
import { linesOf, recordTree, type Health } from '../../support/lens-trees/recorded';
import { plantedTree } from '../../support/planted-tree';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';
import { classPathOf } from './archives.ts';

export type Settings = Readonly<Record<string, string | number | boolean>>;

/** Debian's Java 17. These releases of Hadoop, HBase and Dubbo do not start on Java 25. */
const javaProgram = '/usr/bin/java';
const opened = [
  'java.lang',
  'java.io',
  'java.net',
  'java.nio',
  'java.util',
  'sun.nio.ch',
  'sun.net',
  'jdk.internal.misc',
];
const flags = [
  '-Xmx512m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  ...opened.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`),
];
const waitMs = 120_000;

export const properties = (settings: Settings): string[] =>
  Object.entries(settings).map(([key, value]) => `-D${key}=${value}`);

export async function printed(child: Child, text: string): Promise<void> {
  await until(text, () => child.output().includes(text) || !child.running() || undefined, waitMs, 200);
  expect(child.output().includes(text), text).toBe(true);
}

/** Runs a real system on an ensemble of three Zoodeck members for the current test. */
export class Stage {
  private readonly children: Child[] = [];
  private hasCrashed = false;
  private tree: Tree = {};

  private constructor(
    private readonly system: System,
    private readonly classPath: string,
    readonly dir: string,
    readonly connect: string,
    readonly client: ZooKeeperClient,
  ) {}

  static async set(system: System, release: string = system): Promise<Stage> {
    if (Object.keys(networkInterfaces()).some((name) => name !== 'lo'))
      throw new Error(
        'Real systems need a network of their own. Run as root: npm run test:all -- --install lenses',
      );
    const ensemble = await MixedEnsemble.start({
      kinds: ['zoodeck', 'zoodeck', 'zoodeck'],
      isSteady: true,
      config: { maxSessionTimeout: 10_000 },
      properties: ['-Dznode.container.checkIntervalMs=500'],
    });
    const dir = await tempDir(release);
    const connect = ensemble.members.map(({ address }) => address).join(',');
    const stage = new Stage(system, await classPathOf(release), dir, connect, ensemble.client());
    onTestFinished(async ({ task }) => {
      await Promise.all(stage.children.map((child) => child.kill()));
      await ensemble.stop();
      if (task.result?.state !== 'fail') return removeDir(dir);
      for (const [index, child] of stage.children.entries()) await stage.file(`${index}.log`, child.output());
      console.log(`The logs are beside ${await stage.file('tree.tsv', linesOf(stage.tree))}`);
    });
    await stage.settings('log4j.properties', {
      'log4j.rootLogger': 'INFO,out',
      'log4j.appender.out': 'org.apache.log4j.ConsoleAppender',
      'log4j.appender.out.layout': 'org.apache.log4j.SimpleLayout',
    });
    return stage;
  }

  /** The folder is on the class path. */
  async file(name: string, text: string): Promise<string> {
    const file = path.join(this.dir, name);
    await mkdir(path.dirname(file), { recursive: true });
    await writeFile(file, text);
    return file;
  }

  settings(name: string, settings: Settings): Promise<string> {
    const pairs = Object.entries(settings);
    if (!name.endsWith('.xml'))
      return this.file(name, pairs.map(([key, value]) => `${key}=${value}\n`).join(''));
    const items = pairs.map(
      ([key, value]) => `<property><name>${key}</name><value>${value}</value></property>`,
    );
    return this.file(name, `<configuration>${items.join('\n')}</configuration>`);
  }

  private java(args: readonly string[]): string[] {
    const folders = properties({ 'java.io.tmpdir': this.dir, 'user.home': this.dir });
    return [...flags, ...folders, ...args];
  }

  private get options(): { cwd: string; env: Record<string, string> } {
    return { cwd: this.dir, env: { CLASSPATH: `${this.dir}:${this.classPath}` } };
  }

  /** Compiles a program from the `java` folder, with any further source files, and returns its class name. */
  async compile(name: string, ...sources: string[]): Promise<string> {
    await this.run(
      'com.sun.tools.javac.Main',
      '-proc:none',
      '-d',
      '.',
      path.join(import.meta.dirname, 'java', `${name}.java`),
      ...sources,
    );
    return `shop.${name}`;
  }

  start(...args: string[]): Child {
    const child = startChild(javaProgram, this.java(args), this.options);
    this.children.push(child);
    // Java exits with code 143 after SIGTERM.
    void child.exited.then((code) => (this.hasCrashed ||= typeof code === 'number' && code !== 143));
    return child;
  }

  run(...args: string[]): Promise<string> {
    return runToEnd(javaProgram, this.java(args), this.options);
  }

  /** Waits until a newly started console would show exactly these findings and at least these facts. */
  async shows(
    root: string,
    findings: readonly unknown[],
    facts: Readonly<Record<string, unknown>> = {},
  ): Promise<Seen> {
    const attempt = async (): Promise<Seen | null> => {
      if (this.hasCrashed) return null;
      this.tree = await plantedTree(this.client);
      const all = await seenIn(new TreeLook(this.tree, Date.now()));
      const seen = all.find((one) => one.system === this.system && one.root === root);
      const shown = seen && { findings: sentences(seen), facts: factsOf(seen) };
      expect(shown, JSON.stringify(shown)).toMatchObject({ findings, facts });
      return seen!;
    };
    const seen = await until(`${this.system} at ${root}`, attempt, waitMs, 1_000);
    if (seen === null) throw new Error(`A process of ${this.system} ended by itself`);
    return seen;
  }

  /** Saves the tree that `shows` read last. */
  record(health: Health): void {
    recordTree(this.system, health, this.tree);
  }
}
