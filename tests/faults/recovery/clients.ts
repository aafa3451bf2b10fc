import path from 'node:path';
import { PassThrough } from 'node:stream';
import { startChild, type Child } from '../../support/child';
import { curatorClassPath, root, shortLived } from '../../support/member';
import { releaseFolder } from '../../support/releases.ts';
import { until } from '../../support/wait';

/** Far longer than any wait, so that a client can learn of an expiry only from a member. */
export const sessionSeconds = 900;

export type ClientName = 'kazoo' | 'curator';

/** An application's process that runs through all failures. It holds the ephemeral `/alive/NAME` once it has written. */
export class RunningClient {
  private readonly input = new PassThrough();
  private readonly child: Child;

  constructor(
    readonly name: ClientName,
    members: string,
  ) {
    const programs = path.join(root, 'tests/interop');
    const [program, ...args] =
      name === 'kazoo'
        ? ['/usr/bin/python3', '-B', `${programs}/kazoo/stay.py`]
        : ['java', '-Xmx128m', ...shortLived, '-cp', curatorClassPath(), `${programs}/java/Stay.java`];
    this.child = startChild(program!, [...args, members, String(sessionSeconds)], {
      env: { PYTHONPATH: releaseFolder('kazoo') },
      input: this.input,
    });
  }

  /** How many of its sessions have expired. */
  get expiries(): number {
    return this.child.output().match(/^expired$/gm)?.length ?? 0;
  }

  /** Returns the zxid. */
  async create(znode: string): Promise<bigint> {
    this.input.write(`${znode}\n`);
    const answer = new RegExp(`^created ${znode} (\\d+)\n`, 'm');
    return BigInt(await this.until(`creates ${znode}`, () => answer.exec(this.child.output())?.[1]));
  }

  async untilExpiries(count: number): Promise<void> {
    await this.until('learns that its session has expired', () => this.expiries >= count || undefined);
  }

  private until<Value>(what: string, attempt: () => Value | undefined): Promise<Value> {
    return until(`${this.name} ${what}`, attempt).catch((error: Error) => {
      throw new Error(`${error.message}\n${this.child.output().slice(-2_000)}`);
    });
  }

  async stop(): Promise<void> {
    await this.child.kill();
  }
}
