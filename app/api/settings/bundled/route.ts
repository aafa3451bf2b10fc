import { settingsRoute } from '@/lib/services/http';
import { bundledResponse } from '@/lib/api/start';
import { bundledView } from '@/lib/services/entry/start/bundled';

export const GET = settingsRoute({ reply: bundledResponse }, bundledView);
