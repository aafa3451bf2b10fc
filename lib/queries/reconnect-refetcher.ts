import { focusManager, type Query, type QueryClient } from '@tanstack/react-query';
import type { SessionView } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import { ConsoleUnreachableError } from './fetcher';

/** The pause between refetches doubles as long as they are less than `resetMs` apart. */
const pauseFirstMs = 500;
const pauseMaxMs = 30_000;
const resetMs = 60_000;

/** Refetches failed queries once the session is back, or the console answers again, so that pages recover by themselves. */
export class ReconnectRefetcher {
  private hasSession = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** When the console last answered a query. */
  private answeredAt = -Infinity;
  private fetchedAt = -Infinity;
  private pauseMs = pauseFirstMs;

  constructor(
    private readonly client: QueryClient,
    private readonly cluster: string,
  ) {}

  /** Runs until the returned function is called. */
  start(): () => void {
    const cleanups = [
      // An error response may arrive after the event that the session is back.
      this.client.getQueryCache().subscribe((event) => {
        if (event.type !== 'updated') return;
        const isAnswer = event.action.type === 'success' && event.action.manual !== true;
        if (isAnswer) this.answeredAt = Date.now();
        if (isAnswer || event.action.type === 'error') this.schedule();
      }),
      focusManager.subscribe(() => this.schedule()),
    ];
    return () => {
      for (const cleanup of cleanups) cleanup();
      clearTimeout(this.timer);
      this.timer = undefined;
    };
  }

  session({ state }: Pick<SessionView, 'state'>): void {
    this.hasSession = state === 'connected' || state === 'readOnly';
    this.schedule();
  }

  private readonly hasFailed = ({ queryKey, state }: Query): boolean =>
    queryKey[1] === this.cluster &&
    (isApiError(state.error, 'DISCONNECTED') ||
      (state.error instanceof ConsoleUnreachableError && state.errorUpdatedAt < this.answeredAt));

  private schedule(): void {
    if (!this.hasSession || this.timer !== undefined || !focusManager.isFocused()) return;
    if (!this.client.getQueryCache().getAll().some(this.hasFailed)) return;
    this.timer = setTimeout(() => this.refetch(), Math.max(0, this.fetchedAt + this.pauseMs - Date.now()));
  }

  private refetch(): void {
    this.timer = undefined;
    if (!this.hasSession) return;
    const now = Date.now();
    this.pauseMs = now - this.fetchedAt > resetMs ? pauseFirstMs : Math.min(pauseMaxMs, this.pauseMs * 2);
    this.fetchedAt = now;
    // Inactive queries are removed, because some would not be retried on mount.
    this.client.removeQueries({ type: 'inactive', predicate: this.hasFailed });
    void this.client.refetchQueries({ type: 'active', predicate: this.hasFailed });
  }
}
