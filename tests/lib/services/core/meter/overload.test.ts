import { describe, expect, onTestFinished, test } from 'vitest';
import { dialerOver, type Dialer } from '@/lib/client/dialer';
import { dialerOf } from '@/lib/client/transports';
import { sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import { OverloadDetector } from '@/lib/services/core/meter/overload';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import { Prober } from '@/lib/services/core/probes/prober';
import { startFakeMember } from '../../../../support/fake-member';

const stall = (ms: number): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

describe('overload', () => {
  function timeline() {
    const detector = new OverloadDetector();
    let now = 0;
    const turns = (count: number, ms: number) => {
      for (let turn = 0; turn < count; turn += 1) detector.noteTurn((now += ms), ms);
      return detector.read(now);
    };
    return { detector, turns };
  }

  test('starts after repeated stalls, dates from the first one, and ends when they stop', () => {
    const { turns } = timeline();
    expect(turns(80, 125)).toBeNull();
    expect(turns(11, 1_000)).toBeNull();
    expect(turns(1, 1_000)).toEqual({ since: 10_000, cause: 'eventLoop', delayMs: 1_000 });
    expect(turns(100, 1_000)).toMatchObject({ since: 10_000 });
    expect(turns(160, 125)).toMatchObject({ since: 10_000 });
    expect(turns(80, 125)).toBeNull();
  });

  test('is not caused by a busy machine or by a pause, but by repeated pauses', () => {
    const { turns } = timeline();
    expect(turns(1_000, 350)).toBeNull();
    for (let round = 0; round < 20; round += 1)
      expect([turns(1, 2_000), turns(40, 125)]).toEqual([null, null]);
    turns(300, 125);
    expect(turns(2, 600_000)).toBeNull();
    expect(turns(1, 600_000)).not.toBeNull();
  });

  test('lasts while the console runs out of file descriptors', () => {
    const { detector } = timeline();
    detector.noteExhaustion(1_000);
    detector.noteExhaustion(21_000);
    expect(detector.read(50_000)).toEqual({ since: 1_000, cause: 'resources', delayMs: 0 });
    expect(detector.read(52_000)).toBeNull();
  });
});

describe('a console that stalls', () => {
  async function send(answer: string | null, timeoutMs: number) {
    const fake = await startFakeMember(() => answer);
    onTestFinished(() => fake.stop());
    const reply = sendFourLetterWord(fake.member, 'ruok', { dialer: dialerOf({}), timeoutMs, bytesMax: 100 });
    stall(timeoutMs + 100);
    return reply;
  }

  test('for longer than the timeout still gets the reply', async () => {
    expect(await send('imok', 2_000)).toMatchObject({ text: 'imok' });
  });

  test('still detects a member that hangs', async () => {
    await expect(send(null, 600)).rejects.toMatchObject({ kind: 'timeout', isInconclusive: false });
  });
});

test('ignores probe failures that the console may have caused, but not a refused connection', async () => {
  const fake = await startFakeMember((word) => (word === 'mntr' ? 'zk_server_state\tstandalone\n' : 'no'));
  onTestFinished(() => fake.stop());
  const failing = (code: string, stallMs: number): Dialer =>
    dialerOver(
      async () => {
        stall(stallMs);
        throw Object.assign(new Error(code), { code });
      },
      { tls: null },
    );
  let dialer = dialerOf({});
  const events: string[] = [];
  const prober = new Prober({
    cluster: 'main',
    members: [fake.member],
    probe: (member) =>
      probeMember({ member, dialer, adminServer: null, metricsProvider: null, holdsSession: false }),
    onEvents: (happened) => events.push(...happened.map(({ kind }) => kind)),
  });
  onTestFinished(() => prober.stop());
  const probe = async () => [...(await prober.refresh(0)).values()][0]!;
  const first = await probe();
  expect(first.up).toBe(true);
  dialer = failing('EMFILE', 0);
  expect((await probe()).inconclusive).toBe('exhausted');
  dialer = failing('ECONNRESET', 550);
  expect((await probe()).inconclusive).toBe('late');
  expect(prober.list()[0]!.reading).toBe(first);
  expect(events).toEqual([]);
  dialer = failing('ECONNREFUSED', 550);
  expect(await probe()).toMatchObject({ up: false, silence: 'refused' });
  expect(events).toEqual(['memberDown']);
});
