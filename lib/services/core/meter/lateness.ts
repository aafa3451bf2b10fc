/** For how long at once this process could not take an answer that it waited for, because it or its machine was busy. */

const everyMs = 25;

export async function withLateness<Answer>(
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
