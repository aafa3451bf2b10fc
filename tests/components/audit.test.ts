import { expect, test } from 'vitest';
import { withoutFinishedStarts } from '@/components/audit/line-details';
import { rolePermissions } from '@/lib/access/permissions';
import type { AuditLineView } from '@/lib/api/audit';
import { changeKinds } from '@/lib/api/changes';
import { en } from '@/lib/i18n/en';
import { sources } from '../support/sources';

const named = new Set([...Object.keys(en.audit.acts), ...Object.keys(en.changeRow.kinds)]);

test('every action of the audit log has a name', () => {
  const writers = sources(/^lib\/(services|launch)\/.*\.ts$/).filter(({ text }) =>
    /\b(recordAuditEvent|writeAuditLine|audit\.note)\(/.test(text),
  );
  const written = writers
    .flatMap(({ text }) => [...text.matchAll(/\bact:((?:\s*\|?\s*'\w+')+)/g)])
    .flatMap(([, names]) => names!.match(/\w+/g)!);
  expect(written).toEqual(expect.arrayContaining(['login', 'approve', 'saveCheck']));
  const acts = [...written, ...changeKinds, ...rolePermissions.filter((name) => String(name) !== 'all')];
  expect(acts.filter((act) => !named.has(act))).toEqual([]);
});

test('every route that changes something has a name in the audit log', () => {
  const routes = sources(/^app\/api\/clusters\/\[cluster\]\/.*route\.ts$/).flatMap(({ file, text }) => {
    const path = file.replace(/^.*?\[cluster\]\/|\/route\.ts$/g, '').replace(/\[\w+\]/g, '[id]');
    const [shared, ...handlers] = text.split(/^export const (?=[A-Z])/m);
    return handlers
      .filter((one) => /'(arrange|change)'/.test(shared + one))
      .map((one) => `${/^\w+/.exec(one)![0]} ${path}`);
  });
  expect(routes).toContain('POST backups/[id]');
  expect(routes.filter((route) => !(route in en.audit.requests))).toEqual([]);
});

test('a finished job has one row, and a running job keeps its start row', () => {
  const line = (id: string, result: AuditLineView['result'], change: number) =>
    ({ id, result, who: 'user:ann', cluster: 'a', details: { change } }) as unknown as AuditLineView;
  const lines = [line('c', 'started', 2), line('b', 'done', 1), line('a', 'started', 1)];
  expect(withoutFinishedStarts(lines).map(({ id }) => id)).toEqual(['c', 'b']);
});
