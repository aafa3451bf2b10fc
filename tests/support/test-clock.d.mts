import type { Clock } from '@/lib/config/clock';

export interface TestClock extends Clock {
  advance(ms: number): Promise<void>;
}
export function installTestClock(): TestClock;
