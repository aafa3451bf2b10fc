import { expect, test } from 'vitest';
import type { Frame } from '@/lib/client/framing';
import { Inbox } from '@/lib/client/inbox';

/** Each frame is one letter here. Upper-case letters are responses, and lower-case letters are events. */
function inboxOf(told: string[]) {
  const letterOf = ({ bytes }: Frame): string => bytes.toString();
  const isEvent = (frame: Frame): boolean => /[a-z]/.test(letterOf(frame));
  const inbox = new Inbox(isEvent, (frame) => {
    told.push(letterOf(frame));
    // The promise that a response resolves runs its callbacks later than the next frame.
    if (!isEvent(frame)) void Promise.resolve().then(() => told.push(`(${letterOf(frame)})`));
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
  const told: string[] = [];
  const { arrive } = inboxOf(told);
  arrive('aBCdE');
  expect(told.join('')).toBe('aBC');
  arrive('f');
  await nextTurn();
  await nextTurn();
  expect(told.join('')).toBe('aBC(B)(C)dE(E)f');
});

test('delivers queued frames before the close, and discards them when the inbox is cleared', async () => {
  const told: string[] = [];
  const { inbox, arrive } = inboxOf(told);
  inbox.afterAll(() => told.push('!'));
  arrive('Ab');
  inbox.afterAll(() => told.push('!'));
  await nextTurn();
  expect(told.join('')).toBe('!A(A)b!');
  arrive('Cd');
  inbox.clear();
  await nextTurn();
  expect(told.join('')).toBe('!A(A)b!C(C)');
});
