import type { IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { trustedProxyHeader } from '@/lib/config/host';
import type { ConsoleSettings } from '@/lib/config/settings';
import { checkLoginHeaders } from '@/lib/launch/forwarded';
import { loginWith } from '../../support/people';

const settings = { access: loginWith([]) } as ConsoleSettings;
const check = (headers: IncomingMessage['headers']) => () =>
  checkLoginHeaders({ headers } as IncomingMessage, settings);

test.each(['x-forwarded-user', 'x-forwarded-groups'])('a trusted proxy’s %s must be UTF-8', (name) => {
  expect(check({ [trustedProxyHeader]: '1', [name]: 'Jos\xe9' })).toThrow(`The header ${name} is not UTF-8.`);
  expect(check({ [trustedProxyHeader]: '1', [name]: 'Jos\xc3\xa9' })).not.toThrow();
  expect(check({ [name]: 'Jos\xe9' })).not.toThrow();
});
