import { account } from './account';
import { alerts } from './alerts';
import { apiDocs } from './api-docs';
import { apiTexts } from './api-texts';
import { audit } from './audit';
import { tokens } from './tokens';
import { backups } from './backups';
import { changes } from './changes';
import { changeRow } from './change-row';
import { clients } from './clients';
import { watches } from './watches';
import { allWatches } from './all-watches';
import { checks } from './checks';
import { commands } from './commands';
import { compare } from './compare';
import { connect } from './connect';
import { console } from './console';
import { common } from './common';
import { members } from './members';
import { editing } from './editing';
import { editor } from './editor';
import { errors } from './errors';
import { currentLatency } from './current-latency';
import { faults } from './faults';
import { fleet } from './fleet';
import { frame } from './frame';
import { journal } from './journal';
import { jobs } from './jobs';
import { load } from './load';
import { locks } from './locks';
import { metrics } from './metrics';
import { overview } from './overview';
import { acl } from './acl';
import { aclScan } from './acl-scan';
import { lenses } from './lenses';
import { node } from './node';
import { places } from './places';
import { roles } from './roles';
import { problems } from './problems';
import { protobuf } from './protobuf';
import { quota } from './quota';
import { reconfig } from './reconfig';
import { recorder } from './recorder';
import { restore } from './restore';
import { readings } from './readings';
import { review } from './review';
import { search } from './search';
import { transfer } from './transfer';
import { sessions } from './sessions';
import { settings } from './settings';
import { snapshot } from './snapshot';
import { terminal } from './terminal';
import { timeline } from './timeline';
import { tree } from './tree';
import { usage } from './usage';

/** English is the source: its keys are the keys of every language. */
export const en = {
  common,
  account,
  alerts,
  apiDocs,
  apiTexts,
  audit,
  tokens,
  roles,
  members,
  errors,
  faults,
  currentLatency,
  fleet,
  frame,
  overview,
  metrics,
  timeline,
  terminal,
  commands,
  compare,
  connect,
  acl,
  aclScan,
  tree,
  places,
  node,
  editing,
  editor,
  lenses,
  journal,
  changes,
  changeRow,
  clients,
  watches,
  allWatches,
  checks,
  backups,
  jobs,
  problems,
  protobuf,
  quota,
  reconfig,
  recorder,
  restore,
  readings,
  review,
  transfer,
  load,
  locks,
  sessions,
  settings,
  snapshot,
  search,
  usage,
  console,
} as const;
