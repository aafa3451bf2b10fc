import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { entriesOf } from '@/lib/services/ensemble/logs/entries';
import { recognise } from '@/lib/services/ensemble/logs/messages';
import { MixedEnsemble, type EnsembleMember, type EnsembleOptions } from '../../support/ensemble-members';
import type { ServerKind } from '../../support/member';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';

type Options = Partial<EnsembleOptions>;

/** Provokes events on servers of one kind, and checks their logs. */
export type Events = Readonly<Record<string, (scene: Scene) => Promise<void>>>;

export class Scene {
  private constructor(
    private readonly kind: ServerKind,
    readonly home: string,
  ) {}

  static async open(kind: ServerKind): Promise<Scene> {
    const home = await tempDir('log-findings');
    onTestFinished(() => removeDir(home));
    return new Scene(kind, home);
  }

  /** Starts nothing. One member is a standalone server. */
  async prepare(size: number, options: Options = {}): Promise<MixedEnsemble> {
    const kinds = Array.from({ length: size }, () => this.kind);
    const config = { preAllocSize: 64, ...options.config };
    const ensemble = await MixedEnsemble.prepare({
      ...options,
      config,
      kinds,
      home: this.home,
      printsLog: true,
    });
    onTestFinished(() => ensemble.stop());
    return ensemble;
  }

  /** Starts the first of `size` members, and does not wait for it. */
  async first(size: number, options: Options = {}): Promise<EnsembleMember> {
    const member = (await this.prepare(size, options)).member(1);
    await member.start();
    return member;
  }

  async serving(size: number, options: Options = {}): Promise<MixedEnsemble> {
    const ensemble = await this.prepare(size, options);
    await Promise.all(ensemble.members.map((member) => member.start()));
    await ensemble.allServing();
    return ensemble;
  }

  file(name: string, text: string): string {
    const file = path.join(this.home, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
    return file;
  }
}

/** Waits until the console finds `kind` in an entry that has a level, and the log has the phrases. */
export async function finds(member: EnsembleMember, kind: string, ...phrases: string[]): Promise<void> {
  const kinds = (): (string | undefined)[] =>
    entriesOf(member.output(), Date.now())
      .filter(({ level }) => level !== null)
      .map((entry) => recognise(entry)?.known.kind);
  await until(`the console finds ${kind}`, () => kinds().includes(kind) || undefined).catch(
    (cause: unknown) => {
      throw new Error(`the console finds no ${kind} in:\n${member.output().slice(-3_000)}`, { cause });
    },
  );
  await logs(member, ...phrases);
}

export async function logs(member: EnsembleMember, ...phrases: string[]): Promise<void> {
  for (const phrase of phrases)
    await expect.poll(() => member.output(), { timeout: 60_000 }).toContain(phrase);
}

export async function connected(ensemble: MixedEnsemble, ids?: readonly number[]): Promise<ZooKeeperClient> {
  const client = ensemble.client(ids);
  await until('it answers', () => client.exists('/'));
  return client;
}

export async function occupy(port: number): Promise<void> {
  const server = net.createServer((socket) => socket.destroy());
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
}

/** The member's files whose names begin with `prefix`. */
export function filesOf({ dataDir }: EnsembleMember, prefix: string): string[] {
  const folder = path.join(dataDir, 'version-2');
  const names = fs.readdirSync(folder).filter((name) => name.startsWith(prefix));
  return names.map((name) => path.join(folder, name));
}
