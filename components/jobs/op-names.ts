import type { JobOp } from '@/lib/api/jobs';

/** In display order. The Record type makes a missing operation a compile error. */
const order: Readonly<Record<JobOp, number>> = { create: 0, set: 1, acl: 2, delete: 3 };

export const jobOpNames = Object.keys(order) as readonly JobOp[];
