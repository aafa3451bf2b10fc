import { describe, expect, test } from 'vitest';
import { ensembleStatusOf, verdictOf } from '@/lib/api/verdict';
import {
  criterionNames,
  criterionReasons,
  type Criteria,
  type CriterionReason,
} from '@/lib/api/health-criteria';
import type { MemberRole } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import type { RestartProgress } from '@/lib/api/restarts';
import { ensemble, member, restartOf, unknown, type Quorum } from './member-views';

const membersOf = (roles: readonly MemberRole[]) => roles.map((role, index) => member(`zk${index}`, role));
const health = (roles: MemberRole[], quorum: Quorum) =>
  ensembleStatusOf({ members: membersOf(roles), quorum, problems: [] });

describe('the ensemble status', () => {
  test.each([
    ['safe', ['leader', 'follower', 'follower'], ensemble(3, 3)],
    ['noSpare', ['leader', 'follower', 'down'], ensemble(3, 2)],
    ['stopped', ['looking', 'down', 'down'], ensemble(3, 1)],
    ['stopped', ['looking', 'looking', 'looking'], ensemble(3, 3, { writes: 'no' })],
    ['degraded', ['leader', 'follower', 'follower', 'follower', 'down'], ensemble(5, 4)],
    ['stopped', ['down', 'down', 'down'], ensemble(3, 0)],
    // Two of three are up, but the member that is down has the deciding weight.
    [
      'stopped',
      ['looking', 'looking', 'down'],
      ensemble(3, 2, { holds: false, grouped: true, writes: 'no' }),
    ],
    ['partly', ['leader', 'follower'], ensemble(5, 2, { writes: 'yes', canLose: null })],
    [
      'standaloneUp',
      ['standalone'],
      { ...unknown, mode: 'standalone', voters: 1, votersUp: 1, writes: 'yes' },
    ],
    ['unknown', ['down'], unknown],
    ['unknown', ['unknown', 'unknown'], unknown],
    ['leaderless', ['looking'], unknown],
  ] as const)('is %s for %j', (kind, roles, quorum) => {
    expect(health([...roles], quorum).kind).toBe(kind);
  });
  test('is "reading" while a member has not been read yet', () => {
    const members = [member('a', 'leader'), member('b', 'unknown', { up: false })];
    expect(ensembleStatusOf({ members, quorum: ensemble(3, 1), problems: [] }).kind).toBe('reading');
  });
});

describe('the verdict', () => {
  const problem = (kind: Problem['kind'], tone: Problem['tone'] = 'danger') =>
    ({ kind, tone, member: null }) as Problem;
  function verdict(
    roles: MemberRole[],
    quorum: Quorum,
    problems: Problem[],
    restart: RestartProgress | null = null,
  ) {
    const { title, detail, tone } = verdictOf({ members: membersOf(roles), quorum, problems, restart });
    return `${title} ${detail} ${tone}`;
  }
  const allUp: MemberRole[] = ['leader', 'follower', 'follower'];
  const oneDown: MemberRole[] = ['leader', 'follower', 'down'];

  test.each(['kafka', 'check', 'drift', 'stuckLock', 'loginFailed'] as const)('ignores %s', (kind) => {
    expect(verdict(allUp, ensemble(3, 3), [problem(kind)])).toBe('safe safe good');
  });

  test('is not healthy while a member has a problem', () => {
    expect(verdict(allUp, ensemble(3, 3), [problem('slowDisk')])).toBe('troubled null warn');
    expect(verdict(oneDown, ensemble(3, 2), [problem('memberDown')])).toBe('noSpare noSpare warn');
  });

  test.each(criterionNames)('is good only if %s is met', (name) => {
    const alone: Quorum = { ...unknown, mode: 'standalone', voters: 1, votersUp: 1, writes: 'yes' };
    const titles = (because: CriterionReason) => {
      const all = criterionNames.map((one) => [
        one,
        { state: one === name ? criterionReasons[because] : 'met', because },
      ]);
      const rest = { problems: [], restart: null, criteria: Object.fromEntries(all) as Criteria };
      return [
        verdictOf({ members: membersOf(allUp), quorum: ensemble(3, 3), ...rest }),
        verdictOf({ members: membersOf(['standalone']), quorum: alone, ...rest }),
      ].map(({ title, tone }) => `${title} ${tone}`);
    };
    expect(titles('writesCommit')).toEqual(['safe good', 'standaloneUp good']);
    expect(titles('notRead')).toEqual(['unchecked neutral', 'unchecked neutral']);
    expect(titles('problem')).toEqual(['troubled warn', 'troubled warn']);
  });

  test('is not healthy with a harmful client or a fast-growing tree', () => {
    expect(verdict(allUp, ensemble(3, 3), [problem('largeSession')])).toBe('troubled null warn');
    const health = { members: membersOf(allUp), quorum: ensemble(3, 3), problems: [], restart: null };
    expect(verdictOf({ ...health, notes: [problem('newZnodes', 'note')] }).title).toBe('growing');
    expect(verdictOf({ ...health, notes: [problem('refusedLogins', 'note')] }).title).toBe('safe');
  });

  test('reports data loss first, and gives no figure that rests on an assumption in a green line', () => {
    expect(verdict(allUp, ensemble(3, 3), [problem('dataLost')])).toBe('dataLost null danger');
    expect(verdict(allUp, ensemble(3, 3, { assumes: ['distinctIds'] }), [])).toBe('safe null good');
  });

  test('reports unreachable members without claiming that they are down', () => {
    expect(verdict(['down', 'down', 'down'], ensemble(3, 0), [problem('tunnel')])).toBe(
      'unreached unreached danger',
    );
    expect(verdict(['down', 'down', 'down'], ensemble(3, 0), [problem('noneAnswers')])).toBe(
      'silent silent danger',
    );
  });

  test('marks a planned restart as planned, and still counts the spare voters', () => {
    expect(verdict(oneDown, ensemble(3, 2), [], restartOf('zk2'))).toBe('restarting noSpare planned');
    expect(verdict([...allUp, 'follower', 'down'], ensemble(5, 4), [], restartOf('zk4'))).toBe(
      'restarting degraded planned',
    );
    expect(verdict(allUp, ensemble(3, 3), [], restartOf('zk2'))).toBe('safe safe good');
    const leader = restartOf('zk0', { role: 'leader' });
    expect(verdict(['down', 'looking', 'looking'], ensemble(3, 2, { writes: 'no' }), [], leader)).toBe(
      'electing electing planned',
    );
  });

  test('still reports another failure during a planned restart', () => {
    expect(verdict(oneDown, ensemble(3, 2), [problem('memberDown')], restartOf('zk1'))).toBe(
      'noSpare noSpare warn',
    );
    expect(verdict(oneDown, ensemble(3, 2), [problem('memberDown')], restartOf('zk2'))).toBe(
      'noSpare noSpare warn',
    );
    const leader = restartOf('zk0', { role: 'leader' });
    expect(verdict(['down', 'down', 'looking'], ensemble(3, 1), [], leader)).toBe('stopped null danger');
    expect(
      verdict(
        ['down', 'looking', 'looking'],
        ensemble(3, 2, { writes: 'no' }),
        [problem('noLeader')],
        leader,
      ),
    ).toBe('stopped null danger');
  });
});
