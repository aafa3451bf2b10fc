import { expect, test } from 'vitest';
import { sources } from '../support/sources';

// A file of the console that reads values of znodes passes them through lib/services/values/gate.ts, or is listed here with the reason
// why none leaves. tests/lib/services/access/hidden-names.test.ts checks the answers themselves.
const reads = new RegExp(
  [
    /\.getData\(|\breadParts\(|\bpreviewItem\(|\bdata: true\b/, // From members
    /\.images\(\)|\bkeptOf\(/, // From a recorder
    /journal\(\)\s*\.(get|ofItem|jobItems)\(|\bitems\.(whole|get|next)\(/, // From the journal and from plans
    /\bcreateReadStream\(|\bopenFileSide\(/, // From files
  ]
    .map(({ source }) => source)
    .join('|'),
);
const passesGate = /\b(ValueGate|JobGate|isMaskedByUser|requireRevealed)\b/;

const withoutGate: Readonly<Record<string, readonly string[]>> = {
  'They write znodes, and store what was there in the journal': [
    'edit/acl',
    'edit/create-parents',
    'edit/delete-node',
    'jobs/apply',
    'jobs/job-run',
    'journal/image',
    'journal/journal-store',
    'journal/look',
    'recorder/watch-recorder',
  ],
  'They make plans, whose items leave through JobGate': [
    'jobs/plan-change',
    'jobs/plan-restore',
    'jobs/requests',
    'jobs/restore-forecast',
  ],
  'They use no value of what they read': [
    'acls/planned-acls',
    'changes/own-rows',
    'jobs/jobs',
    'values/recorded-acls',
  ],
  'They read the limits of quotas': ['diagnosis/quota-uses', 'jobs/quota-forecast', 'quota/quota'],
  'They read the znodes of the sample and the guide': [
    'edit/sample',
    'guide/living-scripts',
    'guide/znode-scripts',
    'living/borrowed-value',
  ],
  'They get their values from code that uses the gate': [
    'jobs/plan-commands',
    'transfer/export',
    'transfer/export-csv',
    'transfer/export-files',
  ],
  'Its callers use the gate': ['recorder/recorded-rows'],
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
  expect(found.map(({ name }) => name).filter((name) => !name.startsWith('values/'))).toEqual([]);
});
