import { until } from '../support/wait';
import { LoadConnection, type RequestTemplate } from './load-connection';
import { percentile } from './median';

/** Sends requests at a fixed rate without waiting for replies, so that a pause of the member counts for every request that meets it. */
export class SteadyClient {
  private readonly sentAt: number[] = [];
  private readonly latencies: number[] = [];
  private readonly timer: NodeJS.Timeout;

  private constructor(
    private readonly connection: LoadConnection,
    request: RequestTemplate,
    perSecond: number,
  ) {
    const { sentAt, latencies } = this;
    const startedAt = performance.now();
    connection.onReply = () => {
      while (latencies.length < connection.completed)
        latencies.push(performance.now() - sentAt[latencies.length]!);
    };
    this.timer = setInterval(() => {
      const now = performance.now();
      const from = sentAt.length;
      const due = Math.floor(((now - startedAt) * perSecond) / 1_000);
      while (sentAt.length < due) sentAt.push(now);
      connection.start(() => request, due - from, from, due);
    }, 1);
  }

  static async start(port: number, request: RequestTemplate, perSecond: number): Promise<SteadyClient> {
    return new SteadyClient(await LoadConnection.open(port), request, perSecond);
  }

  /** Returns the p99 of the requests that are sent during the work, which must take long enough for one. */
  async p99During(work: () => Promise<unknown>): Promise<number> {
    const from = this.sentAt.length;
    await work();
    const to = Math.max(this.sentAt.length, from + 1);
    await until('the steady client has its replies', () => this.latencies.length >= to || undefined);
    return percentile(this.latencies.slice(from, to), 0.99);
  }

  async stop(): Promise<void> {
    clearInterval(this.timer);
    await this.connection.stop();
    this.connection.close();
  }
}
