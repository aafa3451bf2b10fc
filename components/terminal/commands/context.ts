import type { Advice } from '@/lib/api/advice';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobView } from '@/lib/api/jobs';
import type { terminal } from '@/lib/i18n/en/terminal';
import type { ClusterApi } from '@/lib/queries/api';
import { pause } from '@/lib/queries/pause';
import type { Arguments } from '@/lib/shell/words';

/** The context of a terminal command. It uses only the pages' own routes, so it can do nothing that a page cannot. */

/** A translated message from the console. Output that mirrors zkCli stays in English. */
export interface TerminalNote {
  readonly note: keyof typeof terminal.notes;
  readonly values?: Readonly<Record<string, string | number>>;
  readonly href?: string;
}

export type OutputSpan = string | { readonly text: string; readonly href: string };

/** A review, which has no job for a direct write, or the progress of a job. */
export interface JobOutput {
  readonly job: JobView | undefined;
  readonly advice?: Advice;
}

export type Output =
  | TerminalNote
  | { readonly text: readonly OutputSpan[]; readonly hasColumns?: boolean }
  | { readonly failure: unknown }
  | { readonly help: readonly string[] }
  | JobOutput;

/** Thrown if the terminal does not run a command. The note explains why. */
export class TerminalRefusal extends Error {
  constructor(readonly notice: TerminalNote) {
    super(notice.note);
  }
}

export type WatchKind = 'data' | 'children' | 'persistent' | 'persistentRecursive';

export interface TerminalContext {
  readonly cluster: ClusterInfo;
  readonly send: ClusterApi;
  readonly watches: {
    add(path: string, kind: WatchKind, signal: AbortSignal): Promise<() => void>;
    remove(path: string, kind: WatchKind | 'any'): boolean;
  };
  /** Aborted when the user cancels. A request in flight still completes, so that its outcome is known. */
  readonly signal: AbortSignal;
  /** A job's status replaces the job status that was printed directly before it. */
  print(output: Output): void;
  /** Waits for a typed answer. Throws if the user cancels. */
  ask(question: TerminalNote): Promise<string>;
  /** Asks for a reason, once for all lines that were entered together. */
  reason(): Promise<string>;
}

export type CommandHandler = (context: TerminalContext, args: Arguments) => Promise<void>;

const pauseMaxMs = 400;

/** Polls a background task until it ends, and stops it if the user cancels. */
export async function pollUntilDone<View extends { readonly id: string; readonly state: string }>(
  { signal }: TerminalContext,
  first: View,
  send: (method: 'GET' | 'DELETE', id: string) => Promise<View>,
  onProgress?: (view: View) => void,
): Promise<View> {
  let view = first;
  for (
    let ms = 25;
    view.state === 'running' || view.state === 'planning';
    ms = Math.min(2 * ms, pauseMaxMs)
  ) {
    onProgress?.(view);
    await pause(ms);
    view = await send(signal.aborted ? 'DELETE' : 'GET', view.id);
  }
  onProgress?.(view);
  signal.throwIfAborted();
  return view;
}
