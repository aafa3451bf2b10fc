import { settingsRoute } from '@/lib/services/http';
import { bundledResponse } from '@/lib/api/start';
import { stopBundled } from '@/lib/services/entry/start/bundled';

export const POST = settingsRoute({ act: 'bundledStop', reply: bundledResponse }, stopBundled);
