import { clock } from '@/lib/config/clock';
import { succession } from '@/lib/services/bulk/archive/succession';

/** Gives the services of this process the state of a console that has found a later generation. */
export const replaceConsole = (): void =>
  succession().update({ replacedBy: { since: clock.now(), generation: 1, console: 'new:3000', at: 0 } });
