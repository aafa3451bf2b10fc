export type { Db } from '@/lib/store/sqlite/open';
