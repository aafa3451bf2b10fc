import path from 'node:path';
import { PassThrough } from 'node:stream';
import type { Acl } from '@/lib/protocol/data';
import { startChild } from '../../support/child';
import { root } from '../../support/member';
import { releaseFolder } from '../../support/releases.ts';
import { until } from '../../support/wait';

/** The calls of tests/interop/kazoo/remote.py. Those that read sync first. */
interface Calls {
  session(): string;
  /** Also creates the parents. */
  create(path: string, value: string): null;
  set(path: string, value: string): null;
  delete(path: string): null;
  /** The values of a subtree, by path. */
  values(path: string): Record<string, string>;
  acl(path: string): Acl[];
  setAcl(path: string, acl: readonly Acl[]): null;
  /** Acquires a lock, and returns the name of its znode. */
  lock(path: string): string;
  watch(path: string): null;
  /** Starts or stops a load of at most 100 reads a second. */
  setReading(isOn: boolean): null;
  readsBetween(from: number, to: number): number;
}

/** A session of a client that shares no code with the console. */
export interface Kazoo {
  call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<ReturnType<Calls[Name]>>;
  stop(): Promise<unknown>;
}

/** `login` is the `user:password` of a digest identity. */
export function startKazoo(address: string, login: string): Kazoo {
  const input = new PassThrough();
  const script = path.join(root, 'tests/interop/kazoo/remote.py');
  const child = startChild('/usr/bin/python3', ['-u', script, address, login], {
    input,
    env: { PYTHONDONTWRITEBYTECODE: '1', PYTHONPATH: releaseFolder('kazoo') },
  });
  let count = 0;
  return {
    async call(name, ...args) {
      const pattern = new RegExp(`^${(count += 1)} (.*)\\n`, 'm');
      input.write(`${JSON.stringify([count, name, ...args])}\n`);
      const result = () => pattern.exec(child.output())?.[1] ?? (child.running() ? undefined : null);
      const text = await until(`kazoo’s ${name}`, result, 90_000, 10);
      if (text === null) throw new Error(`kazoo’s ${name} failed:\n${child.output().slice(-2_000)}`);
      return JSON.parse(text);
    },
    stop: () => child.kill(),
  };
}
