import type { Script } from './scene';
import { access } from './scripts/access';
import { alerts } from './scripts/alerts';
import { audit } from './scripts/audit';
import { compare } from './scripts/compare';
import { editor } from './scripts/editor';
import { failingJobs } from './scripts/failing-jobs';
import { history } from './scripts/history';
import { jobs } from './scripts/jobs';
import { metrics } from './scripts/metrics';
import { outages } from './scripts/outages';
import { substitutions } from './scripts/substitutions';
import { takeover } from './scripts/takeover';
import { tree } from './scripts/tree';
import { watchWebhook } from './scripts/watch-webhook';
import { watches } from './scripts/watches';
import { zkCli } from './scripts/zk-cli';
import { zkData } from './scripts/zk-data';
import { zkServer } from './scripts/zk-server';
import { zoodeck } from './scripts/zoodeck';

/** By the name of their file. */
export const scripts: Readonly<Record<string, Script>> = {
  access,
  alerts,
  audit,
  compare,
  editor,
  'failing-jobs': failingJobs,
  history,
  jobs,
  metrics,
  outages,
  substitutions,
  takeover,
  tree,
  'watch-webhook': watchWebhook,
  watches,
  'zk-cli': zkCli,
  'zk-data': zkData,
  'zk-server': zkServer,
  zoodeck,
};
