import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import { AuditPage } from '@/components/audit/audit-page';
import { openAcl } from '@/lib/protocol/data';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { callRoute } from '../../support/console-host';
import { pageScene } from '../../support/dom/page-scene';

const { scene, open } = pageScene('audit');

test('an entry of the audit log names the changed field, and opens the difference', async () => {
  const yaml = (level: string): Buffer => Buffer.from(`log:\n  root: ${level}\n`);
  await scene.client.create('/app.yml', yaml('WARN'), openAcl, 'persistent');
  const body = { path: '/app.yml', data: yaml('ERROR').toString('base64'), version: 0 };
  await callRoute(data.PUT, 'PUT', 'audit', { body });
  const user = open(
    '/c/audit/audit',
    <AuditPage valueChange={({ after }) => <p>{new TextDecoder().decode(after!)}</p>} />,
  );
  await screen.findByTitle('log.root: WARN → ERROR');
  await user.click(screen.getByRole('button', { name: 'Updated: /app.yml' }));
  expect(await within(await screen.findByRole('dialog')).findByText('log: root: ERROR')).toBeDefined();
});

test('the filter for failures says that it also lists partly done jobs', async () => {
  for (const result of ['done', 'partial', 'failed'] as const)
    recordAuditEvent({ act: 'deleteTree', cluster: 'audit', paths: [`/${result}`], result });
  open('/c/audit/audit?result=failed', <AuditPage valueChange={() => null} />);
  await screen.findByRole('button', { name: /\/partial$/ });
  expect(screen.getByRole('button', { name: /\/failed$/ })).toBeDefined();
  expect(screen.queryByRole('button', { name: /\/done$/ })).toBeNull();
  expect(within(screen.getByRole('search')).getByText('Failed or partly done')).toBeDefined();
});
