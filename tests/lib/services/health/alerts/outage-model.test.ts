import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '@/lib/api/checks';
import { problemsOf } from '@/lib/services/health/diagnosis/diagnosis';
import type { Tree } from '../../../../support/lens-tree';
import { consumerOf, instanceIn, providerOf } from '../../../../support/lens-trees/dubbo';
import { kafkaOf, topicOf } from '../../../../support/lens-trees/kafka';
import { plant } from '../../../../support/plant';
import { longTest } from '../../../../support/wait';
import type { ReceivedAlert } from '../../../../support/webhook';
import { alertScene } from './unchecked-scene';

/** Real znodes fail and recover at random, while the console restarts and masks hide them. */

const scene = alertScene();

interface Subject {
  readonly target: string;
  readonly masks: readonly string[];
  fail(): Promise<unknown>;
  recover(): Promise<unknown>;
}

const interfacesOf = (name: string): string[] => ['Query', 'Update'].map((one) => `com.mall.${name}.${one}`);

function registrationsOf(name: string, index: number): Tree {
  const address = `10.0.0.${index + 1}`;
  const providers = interfacesOf(name).flatMap((one) =>
    Object.entries(providerOf(one, 'version=1', `${address}:20880`)),
  );
  return {
    ...Object.fromEntries(providers.map(([path, value]) => [path.replace('%3Dstock', `%3D${name}`), value])),
    ...instanceIn('/services', name, address),
  };
}

const application = (name: string, index: number): Subject => ({
  target: name,
  masks: [`/dubbo/com.mall.${name}.*/**`, `/services/${name}/**`],
  fail: () =>
    Promise.all(Object.keys(registrationsOf(name, index)).map((path) => scene.client.delete(path, -1))),
  recover: () => plant(scene.client, registrationsOf(name, index)),
});

const withValues = (target: string, path: string, bad: string, good: string): Subject => ({
  target,
  masks: [`${path}/**`],
  fail: () => scene.client.setData(path, Buffer.from(bad), -1),
  recover: () => scene.client.setData(path, Buffer.from(good), -1),
});

const ledBy = (leader: number) =>
  JSON.stringify({ version: 1, leader, isr: [1], leader_epoch: 1, controller_epoch: 1 });
const applications = ['cart', 'order', 'pay', 'report'];
const topics = ['bills', 'clicks'];
const flags = ['/flags/east', '/flags/west'];
const subjects = [
  ...applications.map(application),
  ...topics.map((name) =>
    withValues(`topic ${name}`, `/brokers/topics/${name}/partitions/0/state`, ledBy(-1), ledBy(1)),
  ),
  ...flags.map((path) => withValues(path, path, 'off', 'on')),
];

async function plantAll(): Promise<void> {
  const tree: Record<string, Tree[string]> = {
    ...kafkaOf(
      [1],
      topics.map((name) => topicOf(name, { partitions: [[1]] })),
    ),
    ...Object.fromEntries(flags.map((path) => [path, 'on'])),
  };
  applications.forEach((name, index) => {
    Object.assign(tree, registrationsOf(name, index));
    for (const one of interfacesOf(name))
      Object.assign(tree, consumerOf(one, 'version=1'), { [`/dubbo/mapping/${one}`]: name });
  });
  await plant(scene.client, tree);
}

/** The truth about one subject, and what the targets know of it. */
class Account {
  isFailing = false;
  isMasked = false;
  /** When it last recovered, and when the console last started or could read it again. */
  endedAt = -Infinity;
  readableAt = 0;
  failedAt = 0;
  /** Since when the console has shown its finding without a break. */
  foundAt: number | null = null;
  isOpen = false;
  isTold = false;
  outages = 0;
  ends = 0;

  constructor(readonly subject: Subject) {}

  receive({ status, reason }: ReceivedAlert, now: number): void {
    const { target } = this.subject;
    if (status === 'firing') {
      expect(this.outages, `${target} fires without an outage`).toBeGreaterThan(this.ends);
      this.isOpen = true;
      return;
    }
    expect([this.isOpen, reason], `${target} is resolved twice`).toEqual([true, undefined]);
    // The console may not have seen an outage that has only just begun.
    const isUnseen = this.isMasked || now - Math.max(this.failedAt, this.readableAt) <= 30_000;
    const hasEnded = !this.isFailing || (this.endedAt > -Infinity && isUnseen);
    expect(hasEnded, `${target} is resolved while it fails`).toBe(true);
    this.isOpen = false;
    this.isTold = false;
    this.endedAt = -Infinity;
    this.ends += 1;
  }
}

async function runRound(accounts: readonly Account[]): Promise<void> {
  const now = scene.clock.now();
  const found = new Set(problemsOf(scene.settings).flatMap((one) => (one.unchecked ? [] : one.target)));
  const alerts = await scene.round();
  const lines = scene.hook.chat.splice(0).flatMap((text) => text.split('\n'));
  const news = lines.filter((line) => !line.includes('Resolved:'));
  const known = new Set(accounts.map(({ subject }) => subject.target));
  expect(alerts.flatMap(({ target }) => (target === undefined || known.has(target) ? [] : target))).toEqual(
    [],
  );
  for (const account of accounts) {
    const { target } = account.subject;
    const own = alerts.filter((one) => one.target === target);
    for (const alert of own) account.receive(alert, now);
    const name = target.replace('topic ', '');
    const isCounted =
      own.some(({ status }) => status === 'firing') && /\d more|other problem/.test(news.join());
    account.isTold ||= isCounted || news.some((line) => line.includes(name));
    account.foundAt = found.has(target) ? (account.foundAt ?? now) : null;
    const isObvious =
      account.isFailing &&
      !account.isMasked &&
      now - Math.max(account.failedAt, account.readableAt) >= 90_000;
    // A storm waits 20 s more.
    if (isObvious || now - (account.foundAt ?? now) >= 60_000)
      expect([target, account.isOpen, account.isTold]).toEqual([target, true, true]);
  }
}

async function toggle(account: Account): Promise<void> {
  account.isFailing = !account.isFailing;
  await (account.isFailing ? account.subject.fail() : account.subject.recover());
  account[account.isFailing ? 'failedAt' : 'endedAt'] = scene.clock.now();
  account.outages += Number(account.isFailing);
}

const some = (maxLength: number) => fc.uniqueArray(fc.nat(subjects.length - 1), { maxLength });
const step = fc.record({
  toggled: some(5),
  masked: fc.oneof(some(0), some(2)),
  restarts: fc.constantFrom(false, false, false, true),
  rounds: fc.constantFrom(1, 2, 4, 7, 12, 20),
});

test.each([133, 134, 135])(
  'each lasting finding is announced, and resolved once after its end (seed %i)',
  longTest,
  async (seed) => {
    const flagsOn = check.parse({ name: 'flags', path: '/flags/*', expect: { value: 'on' } });
    scene.settings = { ...scene.settings, checks: [flagsOn] };
    await plantAll();
    await scene.start();
    const accounts = subjects.map((one) => new Account(one));
    const calm = { toggled: [] as number[], masked: [] as number[], restarts: false, rounds: 6 };
    for (const { toggled, masked, restarts, rounds } of [
      calm,
      ...(await fc.sample(step, { seed, numRuns: 25 })),
    ]) {
      const change = async () => {
        for (const index of toggled) await toggle(accounts[index]!);
      };
      await scene.mask(masked.flatMap((index) => subjects[index]!.masks));
      await (restarts ? scene.restart(change) : change());
      accounts.forEach((account, index) => {
        if (restarts || account.isMasked) account.readableAt = scene.clock.now();
        if (restarts) account.foundAt = null;
        account.isMasked = masked.includes(index);
      });
      for (let round = 0; round < rounds; round += 1) await runRound(accounts);
    }
    await scene.mask([]);
    for (const account of accounts) if (account.isFailing) await toggle(account);
    for (let round = 0; round < 24; round += 1) await runRound(accounts);
    expect(accounts.filter(({ isOpen }) => isOpen).map(({ subject }) => subject.target)).toEqual([]);
    expect(accounts.reduce((sum, { ends }) => sum + ends, 0)).toBeGreaterThan(8);
  },
);
