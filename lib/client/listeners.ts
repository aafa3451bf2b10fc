/** Reports an error that a caller's listener threw, or a recipe's warning. */
export type FaultReport = (error: unknown) => void;

export const warnOf: FaultReport = (error) => {
  const shown = error instanceof Error ? error : new Error(String(error));
  process.emitWarning(`The ZooKeeper client, or one of its listeners, reports: ${shown.message}`, {
    detail: shown.stack ?? '',
  });
};

/** Calls a listener, and passes any exception or rejection to `report`. */
export function callSafely<Arguments extends readonly unknown[]>(
  listener: (...given: Arguments) => unknown,
  given: Arguments,
  report: FaultReport,
): void {
  try {
    const result = listener(...given);
    if (result instanceof Promise) result.catch(report);
  } catch (error) {
    report(error);
  }
}

/** Wraps listeners in `callSafely`. A listener always gets the same wrapper, so comparisons by identity still work. */
export function safelyBy<Arguments extends readonly unknown[]>(
  report: FaultReport,
): (listener: (...given: Arguments) => unknown) => (...given: Arguments) => void {
  const known = new WeakMap<object, (...given: Arguments) => void>();
  return (listener) => {
    let safe = known.get(listener);
    if (safe === undefined) known.set(listener, (safe = (...given) => callSafely(listener, given, report)));
    return safe;
  };
}
