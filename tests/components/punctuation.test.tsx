import type { ReactNode } from 'react';
import { expect, test } from 'vitest';
import { DataAgreement } from '@/components/members/data-agreement';
import { TermList } from '@/components/members/term-list';
import { ElectionRow } from '@/components/overview/election-row';
import { useProblemText } from '@/components/ui/problem-text';
import { Time } from '@/components/ui/time';
import { UncheckedCriteria } from '@/components/ui/unchecked-criteria';
import type { MembersView } from '@/lib/api/members';
import type { LeaderTerm } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';
import { formatLabelled, formatSentences, withRemark } from '@/lib/base/punctuation';
import { renderComponent } from '../support/dom/render';

/** The exact text in English and in Chinese. */
function textsOf(content: ReactNode): string[] {
  return (['en', 'zh-CN'] as const).map((locale) => {
    const { container, unmount } = renderComponent(content, locale);
    const text = container.textContent;
    unmount();
    return text;
  });
}

test('sentences, labels and remarks are joined as each language does', () => {
  expect(formatSentences(['One.', '', false, 'Two.'], 'en')).toBe('One. Two.');
  expect(formatSentences(['一。', '', false, '二。'], 'zh-CN')).toBe('一。二。');
  expect(formatLabelled('Interfaces', '32', 'en')).toBe('Interfaces: 32');
  expect(formatLabelled('接口', '32', 'zh-CN')).toBe('接口：32');
  expect(withRemark('3.8.0', 'zk1', 'en')).toBe('3.8.0 (zk1)');
  expect(withRemark('3.8.0', 'zk1', 'zh-CN')).toBe('3.8.0（zk1）');
});

test('an age follows its time in the parentheses of the language', () => {
  const [english, chinese] = textsOf(<Time at={Date.now() - 200_000} hasAge />);
  expect(english).toMatch(/\d \(3 min ago\)$/);
  expect(chinese).toMatch(/\d（3 分钟前）$/);
});

function Described({ kind, words }: Pick<Problem, 'kind' | 'words'>) {
  return useProblemText().is({ kind, words, member: null, value: 1, against: 3 } as Problem);
}

test('a problem lists members with the comma of the language, and leaves a path as it is', () => {
  const missing = { lost: 'yes', some: 'yes', members: 'zk1, zk3' };
  expect(textsOf(<Described kind="noLeader" words={missing} />)).toEqual([
    'Writes fail: only 1 of 3 voters are up. Missing: zk1, zk3',
    '无法写入：3 台投票服务器中只有 1 台在线。缺少：zk1、zk3',
  ]);
  const sides = { own: 'zk1, zk2', others: 'zk3, zk4' };
  expect(textsOf(<Described kind="twoQuorums" words={sides} />)[1]).toContain('zk1、zk2，另一方是 zk3、zk4');
  expect(textsOf(<Described kind="deadlock" words={{ clients: 'a', paths: '/a, b' }} />)[1]).toContain(
    '/a, b',
  );
});

test('a criterion that was not checked does not read as a result', () => {
  expect(textsOf(<UncheckedCriteria names={['agreement', 'stability']} />)).toEqual([
    'Not checked: Agreement, Stability.',
    '尚未检查：数据一致性、选举稳定性。',
  ]);
});

const departure = { cause: 'ended', silence: null, withoutWrites: { leastMs: 970, mostMs: 2_000 } } as const;
const term: LeaderTerm = {
  leader: 'zk2',
  epoch: 2,
  from: 1_000,
  fromExact: false,
  to: 2_000,
  withoutLeaderMs: null,
  withoutExact: false,
  departure,
};

test('an election says when the leader was seen, and how long writes stopped', () => {
  const [english, chinese] = textsOf(<TermList terms={[term]} members={[]} />);
  expect(english).toMatch(/first seen as leader .*00:00:01/);
  expect(chinese).toContain('00:00:01 首次观测到其为 Leader');
  const rows = textsOf(
    <ElectionRow
      cluster="a"
      at={term.from}
      epoch=""
      change={{ leader: term.leader, before: 'zk1', departure }}
      isOpen
      onToggle={() => {}}
    />,
  );
  expect(rows[0]).toContain('The process of zk1 ended. No writes for 0.97 s to 2 s.');
  expect(rows[1]).toContain('zk1 的进程已退出。写入中断 0.97 秒～2 秒。');
});

test('missing digests come with the whitelist line if the page does not show it yet', () => {
  const enableWith = '4lw.commands.whitelist=srvr, hash';
  const reading = {
    agreement: { result: 'sameCounts', differences: [] },
    digests: { why: 'alone', refusing: ['zk1', 'zk2'], enableWith },
  } as unknown as MembersView;
  const [english, chinese] = textsOf(<DataAgreement reading={reading} shownLines={['another=line']} />);
  expect(english).toContain(enableWith);
  expect(chinese).toContain('zk1、zk2 未上报 digest');
  expect(chinese).not.toContain('。 ');
});
