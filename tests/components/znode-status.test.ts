import { describe, expect, test } from 'vitest';
import { accessOf } from '@/components/acl/acl-access';
import { checkAt } from '@/components/node/check-state';
import { requestStateOf, shownRequests } from '@/components/node/shown-requests';
import type { CheckResult, CheckView } from '@/lib/api/checks';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import type { JobState } from '@/lib/api/jobs';
import { dayMs } from '@/lib/base/duration';

describe('the access that an ACL gives', () => {
  const entry = (scheme: string, id: string, ...permissions: PermissionName[]): AclEntry => ({
    scheme,
    id,
    permissions,
  });

  test('an identity also has the permissions of everyone', () => {
    expect(accessOf([entry('world', 'anyone', 'READ'), entry('sasl', 'kafka', 'WRITE')], false)).toEqual({
      grants: [entry('sasl', 'kafka', 'READ', 'WRITE')],
      others: ['READ'],
      hasNoAdmin: true,
    });
  });

  test('one entry with Admin is enough, beside others without it', () => {
    const entries = [entry('world', 'anyone', 'READ'), entry('sasl', 'ops', 'ADMIN')];
    expect(accessOf(entries, false).hasNoAdmin).toBe(false);
  });

  test('an incomplete draft entry grants nothing, and a masked hash counts as complete', () => {
    const entries = [
      entry('digest', '', 'ADMIN'),
      entry('ip', '10.', 'READ'),
      entry('digest', 'ann:x', 'READ'),
    ];
    expect(accessOf(entries, true)).toEqual({ grants: [entries[2]], others: [], hasNoAdmin: true });
  });

  test('a stored entry counts, even if the editor would not accept it', () => {
    expect(accessOf([entry('digest', 'ann:sha256', 'ADMIN')], false).hasNoAdmin).toBe(false);
  });
});

describe('the result of a check for one znode', () => {
  const stateAt = (path: string, result: Partial<CheckResult>, isStale = false) => {
    const findings = [{ path: '/a/bad', text: 'It does not exist.' }];
    const view = {
      check: { name: 'check', path: '/a/*', expect: { exists: true }, severity: 'warn' },
      result: { state: 'failing', at: 0, total: 9, wrong: 1, unread: 0, reads: 9, findings, ...result },
    } as CheckView;
    return checkAt(view, path, isStale).state;
  };

  test('is not affected by a failing sibling', () => {
    expect([stateAt('/a/bad', {}), stateAt('/a/good', {})]).toEqual(['failing', 'passing']);
  });

  test('is unknown if the findings are truncated, ambiguous or stale', () => {
    expect(stateAt('/a/good', { wrong: 5 })).toBe('unknown');
    expect(stateAt('/a/bad', { wrong: 0, unread: 1 })).toBe('unknown');
    expect(stateAt('/a/good', {}, true)).toBe('unknown');
  });
});

describe('the approval requests shown on a znode', () => {
  const asked = { name: 'ann', at: 0, note: null };
  const job = (state: JobState, how?: 'approved' | 'refused', at = 0, faultCount = 0) => ({
    state,
    faultCount,
    approval: { asked, decided: how === undefined ? null : { ...asked, at, how } },
  });

  test('shows pending requests, or else the latest decision for a day, but never a withdrawn one', () => {
    const waiting = job('waiting');
    const approved = job('done', 'approved', 5);
    const rejected = job('refused', 'refused', 9);
    expect(shownRequests([approved, waiting], 10)).toEqual([waiting]);
    expect(shownRequests([job('cancelled'), approved, rejected], 10)).toEqual([rejected]);
    expect(shownRequests([job('cancelled'), approved], 5 + dayMs)).toEqual([]);
  });

  test('an approved change that was skipped or interrupted is not shown as applied', () => {
    const jobs = [job('done', 'approved'), job('done', 'approved', 0, 1), job('interrupted', 'approved')];
    expect(jobs.map(requestStateOf)).toEqual(['approved', 'notApplied', 'notApplied']);
  });
});
