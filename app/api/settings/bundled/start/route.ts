import { settingsRoute } from '@/lib/services/http';
import { bundledResponse } from '@/lib/api/start';
import { startBundled } from '@/lib/services/entry/start/bundled';

export const POST = settingsRoute({ act: 'bundledStart', reply: bundledResponse }, startBundled);
