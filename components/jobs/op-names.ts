import type { ItemOp } from '@/lib/api/jobs';

/** In display order. The Record type makes a missing operation a compile error. */
const order: Readonly<Record<ItemOp, number>> = {
  create: 0,
  counter: 1,
  finalAcl: 2,
  set: 3,
  acl: 4,
  delete: 5,
};

export const jobOpNames = Object.keys(order) as readonly ItemOp[];
