/** Unit tests have a shorter limit (vitest.config.ts). */
export const defaultWaitMs = Number(process.env.TEST_WAIT_MS ?? 90_000);

/** The options of a unit test that computes for several seconds, and so could pass its limit on a busy machine. */
export const longTest = { timeout: 900_000 };

/** A long wait polls less often, so that it does not take CPU time from the work that it waits for. */
const pauseAfter = (waitedMs: number): number => Math.min(400, Math.max(50, waitedMs / 10));

/** Retries `attempt` until it returns something other than undefined. An attempt that throws is retried too. */
export async function until<Value>(
  what: string,
  attempt: () => Promise<Value | undefined> | Value | undefined,
  timeoutMs = defaultWaitMs,
  everyMs?: number,
): Promise<Value> {
  const began = performance.now();
  let last: unknown;
  for (;;) {
    try {
      const value = await attempt();
      if (value !== undefined) return value;
    } catch (error) {
      last = error;
    }
    const waitedMs = performance.now() - began;
    if (waitedMs > timeoutMs) {
      throw new Error(`${what}: not within ${timeoutMs} ms`, { cause: last });
    }
    await new Promise((resolve) => setTimeout(resolve, everyMs ?? pauseAfter(waitedMs)));
  }
}

/** Backups of the same second have the same name, so a test waits for this between two of them. */
export async function nextSecond(): Promise<void> {
  const start = Math.ceil(Date.now() / 1_000) * 1_000;
  await until('the next second', () => Date.now() > start || undefined);
}
