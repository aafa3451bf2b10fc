import { clock } from '@/lib/config/clock';
import { succession } from '@/lib/services/bulk/archive/succession';

/** Gives the services of this process the state of a console that has found a later generation, or with null only a newer archive. */
export const replaceConsole = (generation: number | null = 1): void =>
  succession().update({ replacedBy: { since: clock.now(), generation, console: 'new:3000', at: 0 } });
