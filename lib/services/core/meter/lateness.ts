/** Measures the longest event loop stall during some work, when this process was too busy to read a reply. */

const everyMs = 25;

export async function withLoopDelay<Answer>(
  work: () => Promise<Answer>,
): Promise<{ readonly answer: Answer; readonly lateMs: number }> {
  let lateMs = 0;
  let last = performance.now();
  const note = () => {
    const now = performance.now();
    lateMs = Math.max(lateMs, now - last - everyMs);
    last = now;
  };
  const timer = setInterval(note, everyMs);
  try {
    const answer = await work();
    note();
    return { answer, lateMs: Math.round(lateMs) };
  } finally {
    clearInterval(timer);
  }
}
