import 'server-only';
import type { ChildProcess } from 'node:child_process';
import type { SampleActor } from '@/lib/api/sample';
import { Listeners } from '@/lib/base/store';
import { consoleHost } from '@/lib/config/host';
import type { FromClients, ToClients } from '@/lib/launch/sample/messages';

/** Manages the process that runs the sample clients (lib/launch/sample/main.ts). */

const endWaitMs = 2_500;
const stderrMax = 2_000;

export class ClientsProcess {
  private readonly child: ChildProcess;
  private readonly listeners = new Listeners();
  private known: readonly SampleActor[] = [];
  private isEnding = false;
  private lastWords = '';
  readonly ended: Promise<void>;

  /** `connection` ends with the path of the sample tree. `onSession` is called for each new session. */
  constructor(
    connection: string,
    private readonly onSession: (session: string, actor: SampleActor) => void,
  ) {
    const { startProgram, log } = consoleHost();
    this.child = startProgram('living/main', [connection]);
    this.child.stderr?.on('data', (text: Buffer) => {
      this.lastWords = (this.lastWords + text.toString()).slice(-stderrMax);
    });
    this.child.on('message', ({ actors }: FromClients) => this.changed(actors));
    this.ended = new Promise((resolve) => {
      this.child.once('error', (error) => {
        this.lastWords = error.message;
        resolve();
      });
      this.child.once('exit', () => resolve());
    });
    void this.ended.then(() => {
      this.changed([]);
      if (this.isEnding || this.child.exitCode === 0) return;
      const fields = { event: 'sampleClientsEnded', lastWords: this.lastWords };
      log.warn(fields, 'the sample clients exited unexpectedly');
    });
  }

  get actors(): readonly SampleActor[] {
    return this.known;
  }

  /** Resolves with the first non-null result of `find`, or with null after `withinMs` or when the process exits. */
  until<Found>(
    find: (actors: readonly SampleActor[]) => Found | null,
    withinMs: number,
  ): Promise<Found | null> {
    return new Promise((resolve) => {
      const done = (found: Found | null): void => {
        clearTimeout(timer);
        unsubscribe();
        resolve(found);
      };
      const listener = (): void => {
        const found = find(this.known);
        if (found !== null) done(found);
      };
      const timer = setTimeout(() => done(null), withinMs);
      const unsubscribe = this.listeners.subscribe(listener);
      void this.ended.then(() => done(null));
      listener();
    });
  }

  send(message: ToClients): void {
    if (this.child.connected) this.child.send(message);
  }

  /** Lets the clients close their sessions, and kills the process after a timeout. */
  async end(): Promise<void> {
    this.isEnding = true;
    if (this.child.connected) this.child.disconnect();
    const timer = setTimeout(() => this.child.kill('SIGKILL'), endWaitMs);
    await this.ended;
    clearTimeout(timer);
  }

  private changed(actors: readonly SampleActor[]): void {
    for (const actor of actors)
      if (actor.session !== null && !this.known.some(({ session }) => session === actor.session))
        this.onSession(actor.session, actor);
    this.known = actors;
    this.listeners.notify();
  }
}
