import { expect, test } from 'vitest';
import { madeItem } from '@/components/change-row/change-item';
import { changesCsv } from '@/components/changes/changes-csv';
import type { ChangeRow, ChangesResponse } from '@/lib/api/changes';
import { csvRecords } from '@/lib/base/csv';

const row = (id: number, more: Partial<ChangeRow> = {}): ChangeRow => ({
  id,
  at: 1_000,
  path: `/n${id}`,
  kind: 'set',
  address: null,
  name: 'ann',
  reason: null,
  outcome: 'done',
  code: null,
  message: null,
  job: null,
  copy: null,
  items: null,
  undoes: null,
  undoneBy: null,
  ...more,
});

async function exported(pages: ChangeRow[][], ofJob: ChangeRow[], facts: Partial<ChangesResponse>) {
  const { text } = await changesCsv({
    filter: { by: 'all' },
    async *pagesOf({ job }) {
      for (const changes of job === undefined ? pages : [ofJob])
        yield { changes, more: false, kept: null, durable: true, ...facts };
    },
    withEvents: (changes) => changes.map(madeItem),
    lacksEvents: false,
    describe: (omission) => omission,
  });
  return [...csvRecords(text, ',')].slice(1).map(({ cells }) => `${cells[1]} ${cells[2] || cells[5]}`);
}

const job = row(2, { kind: 'setValues', job: 'j', items: 2 });
const recorded: Partial<ChangesResponse> = { certainty: { level: 'exact', reasons: [] } };

test('the file has all pages, and each znode of a job once', async () => {
  const items = [row(4, { job: 'j' }), row(3, { job: 'j' })];
  const lines = await exported([[items[0]!], [], [job, row(1)]], items, recorded);
  expect(lines).toEqual(['set /n4', 'setValues /n2', 'set /n3', 'set /n1']);
});

test('the last rows say what the file lacks', async () => {
  const kept = { entries: 1, bytes: 1, bytesMax: 1, dropped: 5 };
  expect(await exported([[job]], [], { kept })).toEqual([
    'setValues /n2',
    'incomplete notRecorded',
    'incomplete dropped',
    'incomplete jobZnodes',
  ]);
});
