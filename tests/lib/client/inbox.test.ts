import { expect, test } from 'vitest';
import type { Frame } from '@/lib/client/framing';
import { Inbox } from '@/lib/client/inbox';

/** Each frame is one letter here. Upper-case letters are responses, and lower-case letters are events. */
function inboxOf(reported: string[]) {
  const letterOf = ({ bytes }: Frame): string => bytes.toString();
  const isEvent = (frame: Frame): boolean => /[a-z]/.test(letterOf(frame));
  const inbox = new Inbox(isEvent, (frame) => {
    reported.push(letterOf(frame));
    // The promise that a response resolves runs its callbacks later than the next frame.
    if (!isEvent(frame)) void Promise.resolve().then(() => reported.push(`(${letterOf(frame)})`));
    return !isEvent(frame);
  });
  const arrive = (letters: string): void => {
    for (const letter of letters) inbox.add({ bytes: Buffer.from(letter), oversizeBytes: 0 });
    inbox.run();
  };
  return { inbox, arrive };
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('delivers an event only after callers have received all earlier responses', async () => {
  const reported: string[] = [];
  const { arrive } = inboxOf(reported);
  arrive('aBCdE');
  expect(reported.join('')).toBe('aBC');
  arrive('f');
  await nextTurn();
  await nextTurn();
  expect(reported.join('')).toBe('aBC(B)(C)dE(E)f');
});

test('delivers queued frames before the close, and discards them when the inbox is cleared', async () => {
  const reported: string[] = [];
  const { inbox, arrive } = inboxOf(reported);
  inbox.afterAll(() => reported.push('!'));
  arrive('Ab');
  inbox.afterAll(() => reported.push('!'));
  await nextTurn();
  expect(reported.join('')).toBe('!A(A)b!');
  arrive('Cd');
  inbox.clear();
  await nextTurn();
  expect(reported.join('')).toBe('!A(A)b!C(C)');
});
