import 'server-only';
import { onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { noteSuccess, Task } from './tasks';

/**
 * Reports the writes that an event starts and that no loop repeats. Each kind becomes a task with its first failure, so
 * that lasting failures are a problem until the next such write succeeds.
 */

const tasks = singleton('writeTasks', () => new Map<string, Task>());

function taskOf(name: string): Task {
  const known = tasks();
  if (!known.has(name)) {
    const task = new Task(name);
    known.set(name, task);
    onStop('caches', () => {
      task.stop();
      known.delete(name);
    });
  }
  return known.get(name)!;
}

/** Throws the error of the write. The caller logs it as the event `<name>Failed`, which the problem refers to. */
export function reportedWrite<Result>(name: string, write: () => Result): Result {
  try {
    const result = write();
    const task = tasks().get(name);
    if (task === undefined) noteSuccess(name);
    else task.succeeded();
    return result;
  } catch (error) {
    taskOf(name).countFailure(error);
    throw error;
  }
}
