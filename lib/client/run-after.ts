/** The longest delay that Node's timers support (24.8 days). A timer with a longer one fires at once. */
export const timerMsMax = 2 ** 31 - 1;

/** Runs `work` after a delay of any length, including Infinity. NaN and negative delays count as 0. Returns a function that cancels it. */
export function runAfter(forMs: number, work: () => void): () => void {
  let timer: ReturnType<typeof setTimeout>;
  const wait = (leftMs: number): void => {
    timer =
      leftMs > timerMsMax
        ? setTimeout(() => wait(leftMs - timerMsMax), timerMsMax)
        : setTimeout(work, leftMs > 0 ? leftMs : 0);
  };
  wait(forMs);
  return () => clearTimeout(timer);
}

/** Resolves after the time, or as soon as the signal is aborted. */
export function pause(forMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      cancel();
      signal?.removeEventListener('abort', done);
      resolve();
    };
    const cancel = runAfter(forMs, done);
    signal?.addEventListener('abort', done);
    if (signal?.aborted === true) done();
  });
}
