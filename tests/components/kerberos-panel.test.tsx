import { expect, test } from 'vitest';
import { KerberosPanel, KerberosSteps } from '@/components/members/kerberos-panel';
import { renderComponent, renderedText } from '../support/dom/render';

/** Tests the Kerberos login panel in both languages. */

const settings = { kind: 'settings', member: null, isPassed: true, text: '/etc/krb5.conf' } as const;
const ticket = {
  kind: 'ticket',
  member: 'zk1:2181',
  isPassed: false,
  text: 'the KDC has no service',
} as const;

test('offers the login test, and shows the step at which the login fails', () => {
  expect(renderedText(<KerberosPanel cluster="a" />)).toContain('Test Kerberos');
  expect(renderedText(<KerberosPanel cluster="a" />, 'zh-CN')).toContain('测试 Kerberos');
  expect(renderedText(<KerberosSteps steps={[settings]} />)).toContain('Kerberos login works on all members');
  const stopped = renderComponent(<KerberosSteps steps={[settings, ticket]} />);
  for (const part of ['Kerberos login failed', 'Service ticket', 'zk1:2181', 'the KDC has no service'])
    expect(stopped.container.textContent).toContain(part);
  expect(stopped.getAllByLabelText('failed')).toHaveLength(1);
});
