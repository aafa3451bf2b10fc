import type { CreateMode } from '@/lib/api/znodes';

export type { CreateMode } from '@/lib/api/znodes';

/** All modes in display order. The Record type makes a missing mode a compile error. */
const order: Readonly<Record<CreateMode, number>> = {
  persistent: 0,
  persistentSequential: 1,
  ephemeral: 2,
  ephemeralSequential: 3,
  container: 4,
  persistentWithTtl: 5,
  persistentSequentialWithTtl: 6,
};

export const createModes = Object.keys(order) as readonly CreateMode[];
