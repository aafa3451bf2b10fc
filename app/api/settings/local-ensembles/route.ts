import { settingsRoute } from '@/lib/services/http';
import { localEnsemblesResponse } from '@/lib/api/start';
import { localEnsembles } from '@/lib/services/entry/start/local-ensembles';

export const GET = settingsRoute({ reply: localEnsemblesResponse }, localEnsembles);
