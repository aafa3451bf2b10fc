/** The message of a job that did not do all its work. It is the only record of the planned count, in every release. */

export const progressText = (done: number, total: number, state: string): string =>
  `${done} of ${total} znodes; ${state}.`;

interface Summary {
  readonly outcome: string;
  readonly items: number | null;
  readonly message: string | null;
}

/** Returns the planned count of a job that did only a part of its work, or undefined. */
export function plannedIfPartial({ outcome, items, message }: Summary): number | undefined {
  const total = items === null ? undefined : /^\d+ of (\d+) znodes; /.exec(message ?? '')?.[1];
  if (total === undefined || items! >= Number(total)) return undefined;
  return outcome === 'done' || (outcome === 'failed' && items! > 0) ? Number(total) : undefined;
}
