/** Rejects as soon as the signal is aborted. `drop` receives a result that arrives later. */
export function abortable<T>(work: Promise<T>, signal: AbortSignal, drop?: (late: T) => void): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort);
    void work
      .then((result) => (signal.aborted ? drop?.(result) : resolve(result)), reject)
      .finally(() => signal.removeEventListener('abort', abort));
  });
}
