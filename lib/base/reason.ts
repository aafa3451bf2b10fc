/**
 * Describes an error in one line, including its causes. Some errors are generic ("fetch failed") and have the reason in
 * `cause`. An AggregateError for a host with several addresses has no message of its own.
 */
export function reasonText(error: unknown): string {
  const texts: string[] = [];
  collect(error, texts, 0);
  return texts.join(': ') || 'unknown error';
}

/** An error may be its own cause. */
const depthMax = 5;

function collect(error: unknown, texts: string[], depth: number): void {
  if (depth > depthMax || error === undefined || error === null) return;
  if (!(error instanceof Error)) {
    texts.push(String(error));
    return;
  }
  const text = error.message || String((error as { code?: unknown }).code ?? '');
  // Some errors repeat the message of their cause.
  if (text !== '' && !texts.some((one) => one.includes(text))) texts.push(text);
  if (error instanceof AggregateError) collect(error.errors[0], texts, depth + 1);
  collect(error.cause, texts, depth + 1);
}
