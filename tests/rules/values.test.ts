import { expect, test } from 'vitest';
import { sources } from '../support/sources';

// Console code that reads znode values must pass them through lib/services/core/redaction/gate.ts, or be listed here
// with the reason why no value is exposed. tests/lib/services/core/access/hidden-names.test.ts checks the responses
// themselves.
const reads = new RegExp(
  [
    /\.getData\(|\bread(Parts|Latest)\(|\b[rR]eader\.read(New|ToDelete|Values)\(|\.readValues\(|\bdata: true\b/, // From members
    /\.images\(\)|\bkeptChangeOf\(/, // From a recorder
    /journal\(\)\s*\.(get|findItem|jobItems)\(|\bitems\.(all|get|next)\(/, // From the journal and from plans
    /\bcreateReadStream\(|\bopenFileSide\(/, // From files
  ]
    .map(({ source }) => source)
    .join('|'),
);
const passesGate = /\b(ValueGate|JobGate|SideMasks|isMaskedByUser|requireRevealed)\b/;

const withoutGate: Readonly<Record<string, readonly string[]>> = {
  'They write znodes, and store what was there in the journal': [
    'tree/edit/acl',
    'tree/edit/data',
    'tree/edit/delete-node',
    'bulk/jobs/running/apply-chunk',
    'bulk/jobs/cleanup/cleanup-writer',
    'bulk/jobs/running/job-run',
    'bulk/jobs/running/job-writer',
    'bulk/jobs/running/settle-sent',
    'bulk/jobs/running/state-reader',
    'bulk/jobs/running/upcoming-items',
    'core/journal/image',
    'core/journal/observe',
    'history/recorder/watching/watch-reads',
  ],
  'They make plans, whose items leave through JobGate': [
    'bulk/jobs/planners/plan-change',
    'bulk/jobs/store/job-entries',
    'bulk/jobs/planning/request-checks',
    'bulk/jobs/planning/conditional-items',
    'bulk/jobs/checks/needed-parents',
    'bulk/jobs/planning/old-paths',
  ],
  'They use no value of what they read': [
    'bulk/backups/retention',
    'core/acls/planned-acls',
    'core/trees/copy-access',
    'history/changes/own-rows',
    'history/changes/undo-counters',
    'history/recorder/watching/denied-root',
    'bulk/jobs/jobs',
    'bulk/jobs/store/job-pairs',
    'bulk/jobs/undo/move-record',
    'bulk/jobs/planning/only-copies',
    'bulk/jobs/running/added-items',
    'core/redaction/recorded-acls',
    'entry/managed-clusters/session-test',
  ],
  'They read the limits of quotas': [
    'health/diagnosis/facts/quota-uses',
    'bulk/jobs/checks/quota-forecast',
    'tree/quota/quota',
  ],
  'They read the znodes of the sample and the guide': [
    'tree/edit/sample',
    'entry/guide/sample-client-scripts',
    'entry/guide/znode-scripts',
    'entry/sample/borrowed-value',
  ],
  'They get their values from code that uses the gate': [
    'bulk/jobs/review/plan-commands',
    'bulk/transfer/export',
    'bulk/transfer/export-csv',
    'bulk/transfer/export-files',
    'bulk/transfer/export-text',
  ],
  'It serves only users who may reveal the whole cluster': ['history/restore/builds'],
  'Its callers use the gate': ['history/changes/interrupted', 'history/recorder/recorded-rows'],
};

const files = sources(/^(app|lib\/services)\/.*\.tsx?$/).map(({ file, text }) => ({
  name: file.replace(/^lib\/services\//, '').replace(/\.ts$/, ''),
  text,
}));

test('code that reads values uses the gate, or is listed with its reason', () => {
  const found = files.filter(({ text }) => reads.test(text) && !passesGate.test(text));
  expect(found.map(({ name }) => name).sort()).toEqual(Object.values(withoutGate).flat().sort());
});

test('only the gate applies ACLs to recorded values, and decides what is a credential', () => {
  const found = files.filter(({ text }) => /\b(shownImage|SystemSecrets|isKnownSecret)\b/.test(text));
  expect(found.map(({ name }) => name).filter((name) => !name.startsWith('core/redaction/'))).toEqual([]);
});
