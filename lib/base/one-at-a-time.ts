/** Returns a function that runs its tasks in the order of the calls. A task's error reaches only its own caller. */
export function oneAtATime(): <Result>(task: () => Promise<Result> | Result) => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve();
  return (task) => {
    const result = last.then(task);
    last = result.catch(() => undefined);
    return result;
  };
}
