import { expect, test } from 'vitest';
import { testPorts } from '../support/ports';

/** Fails each request before it is sent, so only fetch's port check runs. */
const dispatcher = {
  dispatch() {
    throw new Error('not sent');
  },
};

const failureAt = (port: number) =>
  fetch(`http://127.0.0.1:${port}/`, { dispatcher } as RequestInit).then(
    () => 'sent',
    (error) => error.cause.message,
  );

test('no port for servers under test is blocked by the Fetch standard', async () => {
  expect(await failureAt(10_080)).toBe('bad port');
  const blocked = [];
  for (let port = testPorts.lowest; port < testPorts.highest; port++) {
    if ((await failureAt(port)) !== 'not sent') blocked.push(port);
  }
  expect(blocked).toEqual([]);
});
