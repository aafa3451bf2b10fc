import { cleanup } from '@testing-library/react';
import { expect, test } from 'vitest';
import { MemberSummary } from '@/components/members/member-summary';
import { MembersPage } from '@/components/members/members-page';
import { OverviewPage } from '@/components/overview/overview-page';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { ensembleScene, zxidOf } from '../../support/dom/ensemble-scene';
import { expectShown, namesOf, tableOf, textOf, textsOf } from '../../support/dom/read-page';
import { fourLetter } from '../../support/four-letter';

// zk5 was elected at 08:00. After it has stopped, zk7 is elected at 10:02:20, with a pause of 1.5 seconds.
const { open, member, runUntil, untilReported } = ensembleScene('failures', (name, minute) => {
  const isElected = minute >= 3;
  const termMs = isElected ? minute * minuteMs - 140_000 : 2 * hourMs + minute * minuteMs;
  return {
    zxid: zxidOf(isElected ? 8 : 7, 1 + minute),
    uptime: termMs,
    cnt_election_time: isElected ? 2 : 1,
    cnt_fsynctime: 1 + minute,
    num_alive_connections: 10 * Number(name.slice(2)),
    ...(name === (isElected ? 'zk7' : 'zk5') && { leader_uptime: termMs }),
    ...(name === 'zk7' && {
      cnt_leader_unavailable_time: isElected ? 1 : 0,
      sum_leader_unavailable_time: isElected ? 1_500 : 0,
    }),
  };
});

// Without the charts, which a new cluster draws again each second.
const None = () => null;
const leftOut = { Actions: None, Restart: None, WhatChanged: None, Charts: None, Changes: None };
const overviewPage = <OverviewPage cluster="failures" parts={{ ...leftOut, Members: MemberSummary }} />;

/** Leaves out the seconds of ages, because the page's clock runs on between two replies. */
const steady = (text: string): string =>
  text.replace(/ \([^)]*(ago|now)\)|(?<=min) \d+ s|(?<=No answer) for \d+ s/g, '');
const roles = (): string[] =>
  tableOf('Members')
    .slice(1)
    .map((cells) => steady(cells.slice(1, 3).join(' | ')));

const overview = () => ({
  health: textOf(document.querySelector('[aria-label=Health]')),
  picture: namesOf('[aria-label=Ensemble] :is(a, p)'),
  // The leader is drawn larger.
  leader: namesOf('[aria-label=Ensemble] a.size-9'),
  // On a busy machine, the console also reports that it is overloaded.
  problems: textsOf('[aria-label=Problems] > li')
    .filter((text) => text.includes('zk'))
    .map(steady),
  roles: roles(),
});

const members = () => ({
  heading: textOf(document.querySelector('main h1')?.parentElement),
  roles: roles(),
  leaders: textsOf('[aria-label=Leaders] li').map(steady),
  events: textsOf('main ol:not([aria-label=Leaders]) li')
    .filter((text) => text.startsWith('zk'))
    .map((text) => text.replace('Show in metrics ', '')),
});

const follower = 'Follower | In sync';
const leader = 'Leader | In sync';
const down = (minutes: number): string => `Down | No answer for ${minutes} min`;
const election = 'elected 10:02:20 The process of zk5 ended. No writes for 1.5 s.';
const firstTerm = 'zk5 epoch 7 was leader for 2 h 2 min elected 08:00:00';

async function expectUnreachedObserver(): Promise<void> {
  await runUntil(1);
  open('/c/failures/overview', overviewPage);
  const voters = ['zk2, Follower, 20 clients', 'zk5, Leader, 50 clients', 'zk7, Follower, 70 clients'];
  await expectShown(overview, {
    health: expect.stringContaining('3 of 3 voters. Writes continue if any one voter fails.'),
    picture: [...voters, 'zk9, Observer, 90 clients'],
    leader: ['zk5, Leader, 50 clients'],
    problems: [],
    roles: [follower, leader, follower, 'Observer | In sync'],
  });

  // The leader still counts it, so it is not down.
  member('zk9').cutOff();
  await untilReported('zk5', { synced_observers: 1 });
  await runUntil(2);
  await expectShown(overview, {
    health: expect.stringMatching(
      /^zk9 does not answer\. Writes work on 3 of 3 voters\..* 0 of 1 observer up/,
    ),
    picture: [...voters, 'zk9, Unreachable'],
    leader: ['zk5, Leader, 50 clients'],
    problems: [expect.stringContaining('zk9 does not answer : its port refuses connections 10:02:00 ,')],
    roles: [follower, leader, follower, 'Unreachable | No answer'],
  });
}

async function expectElection(): Promise<void> {
  await member('zk9').stop();
  await member('zk5').stop();
  await untilReported('zk7', { server_state: 'leader', synced_followers: 1 });
  await untilReported('zk2', { server_state: 'follower' });
  await runUntil(4);
  await expectShown(overview, {
    health: expect.stringContaining('Writes work on 2 of 3 voters. Writes stop if one more voter fails.'),
    picture: ['zk2, Follower, 20 clients', 'zk5, Down', 'zk7, Leader, 70 clients', 'zk9, Down'],
    leader: ['zk7, Leader, 70 clients'],
    problems: expect.arrayContaining([
      expect.stringContaining('zk5 does not answer : its port refuses connections 10:03:00 , 1 min'),
      'An election made zk7 the leader 10:02:20',
    ]),
    roles: [follower, down(1), leader, down(2)],
  });
  cleanup();
  open('/c/failures/members', <MembersPage cluster="failures" />);
  await expectShown(members, {
    heading: expect.stringMatching(/^Members 2 of 4 up/),
    roles: [follower, down(1), leader, down(2)],
    leaders: [`zk7 epoch 8 leader for 1 min ${election}`, firstTerm],
    events: [
      'zk5 stopped answering 10:03:00',
      'zk7 changed from Follower to Leader 10:02:20',
      'zk9 stopped answering 10:02:00',
    ],
  });
}

async function expectNoQuorum(): Promise<void> {
  await member('zk7').stop();
  await expectShown(
    () => fourLetter(member('zk2').ownPort, 'srvr'),
    expect.stringContaining('not currently serving'),
  );
  await runUntil(6);
  await expectShown(members, {
    heading: expect.stringMatching(/^Members 1 of 4 up/),
    roles: ['Electing | – Unknown', down(3), down(1), down(4)],
    leaders: ['No leader found 2 min', `zk7 epoch 8 was leader for 1 min ${election}`, firstTerm],
    events: expect.arrayContaining([
      'zk2 changed from Follower to Electing 10:05:00',
      'zk7 stopped answering 10:05:00',
    ]),
  });
  cleanup();
  open('/c/failures/overview', overviewPage);
  await expectShown(
    overview,
    expect.objectContaining({
      health: expect.stringMatching(/^Writes fail: only 1 of 3 voters are up\./),
      picture: ['Electing a leader', 'zk2, Electing', 'zk5, Down', 'zk7, Down', 'zk9, Down'],
      leader: [],
    }),
  );
}

test('open pages follow an unreached observer, an election and the loss of the quorum', async () => {
  await expectUnreachedObserver();
  await expectElection();
  await expectNoQuorum();
});
