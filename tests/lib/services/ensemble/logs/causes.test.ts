import { expect, test } from 'vitest';
import { remainingCauses } from '@/lib/api/causes';
import { unread, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { analyseLog } from '@/lib/services/ensemble/logs/analyse';
import { entriesOf } from '@/lib/services/ensemble/logs/entries';
import { knownMessages, recognise } from '@/lib/services/ensemble/logs/messages';
import { withReasoning } from '@/lib/services/health/diagnosis/evidence/candidates';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { outageProblem } from '@/lib/services/health/diagnosis/detectors/members/outages';
import { factsWith } from '../../../../support/facts';
import { failures } from './failures';

/** Follows each fatal message from the text of a log to the first cause of a problem. */

const now = Date.UTC(2026, 0, 1, 0, 0, 20);
const iso = (at: number) => new Date(at).toISOString();
const syslog = (at: number) => {
  const [, day, month, , time] = new Date(at).toUTCString().split(' ');
  return `${month} ${day} ${time}`;
};
const logged = (at: number, line: string) =>
  line.replace(
    /^(ERROR|WARN|INFO) /,
    `${iso(at).slice(0, 23).replace('T', ' ').replace('.', ',')} [myid:] - $1 [main:Main@1] - `,
  );

const forms: Record<string, (at: number, line: string) => string> = {
  plain: (_, line) => line,
  compose: (_, line) => `zookeeper-1  | ${line}`,
  journal: (at, line) => `${syslog(at)} zk1 systemd[1]: ${line}`,
  kernel: (at, line) => `${syslog(at)} zk1 kernel: ${line}`,
  journalIso: (at, line) => `${iso(at).slice(0, 19)}+00:00 zk1 (erver.sh)[812]: ${line}`,
  journalFull: (at, line) =>
    `Thu ${iso(at).slice(0, 19).replace('T', ' ')} UTC zk1 zkServer.sh[812]: ${line}`,
  journalJson: (at, line) => JSON.stringify({ __REALTIME_TIMESTAMP: `${at}000`, MESSAGE: line }),
  cri: (at, line) => `${iso(at).slice(0, 23)}000000Z stderr F ${line}`,
  dockerJson: (at, line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: iso(at) }),
};

const textOf = (lines: readonly string[], at = now - 5_000, form = forms['cri']!) =>
  lines.map((line) => `${form(at, logged(at, line))}\n`).join('');

const findingsOf = (text: string) =>
  analyseLog(text, now, { timeZone: 'UTC' }).clues.map((clue) => ({ ...clue, member: 'zk1' }));

const states: Record<string, Partial<ProbeReading>> = {
  refused: { role: 'down', silence: 'refused' },
  unreachable: { role: 'down', silence: 'unreachable' },
  behindProxy: { up: true, blindSpots: [{ what: 'closes', message: '', enableWith: null }] },
  looking: { up: true, role: 'looking', source: 'srvr' },
};

/** Returns the causes that rest on the log. None of them is hidden by another. */
function causesFrom(text: string, state = states['refused']): string[] {
  const readings = [30_000, 0].map((age) => ({ ...unread, ...state, at: now - age }));
  const [problem] = diagnose(factsWith({ now, trails: [{ name: 'zk1', readings }], logs: findingsOf(text) }));
  const fromLog = problem!.candidates!.filter(({ supporting }) =>
    supporting.some(({ source }) => source === 'log'),
  );
  expect(remainingCauses(problem!)).toEqual(expect.arrayContaining(fromLog));
  return fromLog.map(({ cause }) => cause);
}

test('every fatal message of the catalogue has an example', () => {
  const entries = failures.flatMap(([, ...lines]) => entriesOf(textOf(lines), now));
  const seen = new Set(entries.map((entry) => recognise(entry)?.known));
  expect(knownMessages.filter((one) => one.tone === 'danger' && !seen.has(one))).toEqual([]);
});

test.each(Object.keys(forms))('each failure gives its cause, and no other, in the form "%s"', (form) => {
  for (const [cause, ...lines] of failures)
    expect(
      findingsOf(textOf(lines, undefined, forms[form])).map((one) => one.cause),
      lines[0],
    ).toEqual([cause]);
});

test.each(Object.keys(states))('each failure is a cause of a member that is %s', (state) => {
  for (const [cause, ...lines] of failures)
    expect(causesFrom(textOf(lines), states[state]), lines[0]).toEqual([cause]);
});

const killed = ["zookeeper.service: Failed with result 'oom-kill'."];
const start = ['Started zookeeper.service - Apache ZooKeeper.'];

test.each([start[0]!, 'INFO binding to port 0.0.0.0/0.0.0.0:2181', 'Starting zookeeper ... STARTED'])(
  'a failure before "%s" is not the cause',
  (line) => {
    for (const [, ...lines] of failures) expect(causesFrom(textOf([...lines, line])), lines[0]).toEqual([]);
  },
);

test('only the failure of the last start is the cause, also in a reversed journal', () => {
  const parts = [
    textOf(killed, now - 20_000),
    textOf(start, now - 15_000),
    textOf(['Unrecognized option: -Xfoo']),
  ];
  expect(causesFrom(parts.join(''))).toEqual(['javaOptions']);
  expect(causesFrom(parts.toReversed().join(''))).toEqual(['javaOptions']);
});

test('a failure that ended the last two starts remains the cause while the next one is young', () => {
  const loop = (at: number) => textOf([...killed, ...start, ...killed, ...start], at);
  expect(causesFrom(loop(now - 5_000))).toEqual(['hostMemory']);
  expect(causesFrom(loop(now - 40_000))).toEqual([]);
});

test('a crash loop keeps the failure of an earlier start as a possible cause', () => {
  const problem = outageProblem(now, { kind: 'crashLoop', member: 'zk1', since: now - 60_000 });
  const { candidates } = withReasoning(problem, [], [], findingsOf(textOf([...killed, ...start])));
  expect(candidates).toMatchObject([{ cause: 'hostMemory', status: 'possible' }]);
});

test('an old line is not the cause, unless it is output after the last timestamp', () => {
  const old = now - 3_600_000;
  expect(causesFrom(textOf(killed, old, forms['journal']))).toEqual([]);
  const lines = [
    'INFO Snapshot taken in 1 ms',
    '/docker-entrypoint.sh: line 29: /data/myid: Permission denied',
  ];
  expect(causesFrom(textOf(lines, old, forms['plain']))).toEqual(['noAccess']);
});

test('ignores other services, other processes, and text that a client chose', () => {
  const lines = [
    "nginx.service: Failed with result 'oom-kill'.",
    'Out of memory: Killed process 77 (postgres) total-vm:1kB',
    'Stopping Daily apt upgrade...',
    'zookeeper.service: Main process exited, code=exited, status=0/SUCCESS',
    "INFO zookeeper.service: Failed with result 'oom-kill'.",
  ];
  expect(analyseLog(textOf(lines), now).messages).toEqual([]);
  expect(causesFrom(textOf([...killed, 'Started Session 5 of User root.']))).toEqual(['hostMemory']);
});
