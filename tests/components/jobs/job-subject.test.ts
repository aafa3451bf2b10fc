import { expect, test } from 'vitest';
import { purposeOf } from '@/components/jobs/job-subject';
import { subjectOfRequest } from '@/components/jobs/request-subject';
import type { JobRequest } from '@/lib/api/jobs';

const undo = (filter: object): JobRequest => ({ kind: 'undoChanges', path: '/app', ...filter });

test.each([
  [{ from: 5 }, 'restoreTime'],
  [{ from: 0 }, 'restoreTime'],
  [{ from: 5, to: 9 }, 'undoChanges'],
  [{ from: 5, session: '0x1' }, 'undoChanges'],
  [{ from: 5, kinds: ['delete'] }, 'restoreDeleted'],
  [{ kinds: ['delete'], session: '0x1' }, 'restoreDeleted'],
  [{ kinds: ['delete'], session: '0x1', path: '/' }, 'undoChanges'],
  [{ kinds: ['delete'], client: '10.0.0.7' }, 'undoChanges'],
  [{ kinds: ['delete', 'set'] }, 'undoChanges'],
])('an undo with the filter %j is called %s', (filter, purpose) => {
  expect(purposeOf(subjectOfRequest(undo(filter), 'dev')!)).toBe(purpose);
});

test('an import of one of the console’s backups is a restore', () => {
  const request: JobRequest = {
    kind: 'import',
    path: '/',
    upload: 'id',
    keepTop: false,
    overwrite: true,
    prune: false,
  };
  expect([undefined, 5].map((at) => purposeOf(subjectOfRequest(request, 'dev', at)!))).toEqual([
    'import',
    'restoreBackup',
  ]);
});
