import 'server-only';
import type { SampleActor } from '@/lib/api/sample';
import { clock } from '@/lib/config/clock';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { sampleClientsStatus, stopActor } from '../sample/sample-clients';
import { withValue } from '../sample/borrowed-value';
import type { Script, Stage } from './stage';

const shownMs = 5_000;
const pollEveryMs = 100;

const lock: Script<'lock'> = async (stage) => {
  const holds = ({ role, doing }: SampleActor): boolean => role === 'worker' && doing === 'holds';
  const holder = await untilActors(stage, (actors) => actors.find(holds) ?? null);
  const stoppedAt = clock.now();
  const { name, path } = await stopActor(stage.cluster, holder.name);
  stage.report('stopped', { name, path });
  const isNext = (actor: SampleActor): boolean =>
    holds(actor) && actor.name !== name && actor.since > stoppedAt;
  const next = await untilActors(stage, (actors) => actors.find(isNext) ?? null);
  stage.report('next', { name: next.name, ms: next.since - stoppedAt });
  const isBack = (actor: SampleActor): boolean =>
    actor.name === name && !/^(crashed|connects)$/.test(actor.doing);
  await untilActors(stage, (actors) => actors.find(isBack) ?? null);
  stage.report('back', { name });
};

const configuration: Script<'configuration'> = async (stage) => {
  const { path } = await untilActors(stage, (actors) => subscribersOf(actors)[0] ?? null);
  const client = clusterSession(stage.cluster).use();
  const { value: before } = await client.getData(path);
  stage.report('shown', { path, version: before.stat.version });
  await stage.pause(shownMs);
  const value = { path, from: before.data, to: withOtherNumber(before.data) };
  const changedAt = clock.now();
  await withValue(client, value, before.stat.version, async (version) => {
    stage.report('changed', { version });
    const learned = await untilActors(stage, (actors) => {
      const all = subscribersOf(actors);
      return all.every(({ detail }) => detail === String(version)) ? all : null;
    });
    stage.report('learned', {
      names: learned.map(({ name }) => name).join(', '),
      ms: clock.now() - changedAt,
    });
    await stage.pause(shownMs);
  });
  stage.report('restored');
};

const subscribersOf = (actors: readonly SampleActor[]): SampleActor[] =>
  actors.filter(({ role }) => role === 'subscriber');

/** Returns the text with its first number increased by 10. */
function withOtherNumber(data: Buffer | null): Buffer {
  const text = data?.toString('utf8') ?? '';
  const changed = text.replace(/\d+/, (digits) => String(Number(digits) + 10));
  return Buffer.from(changed === text ? `${text}\n` : changed);
}

function untilActors<Found>(
  stage: Stage<never>,
  find: (actors: readonly SampleActor[]) => Found | null,
): Promise<Found> {
  const check = () => find(sampleClientsStatus(stage.cluster).actors);
  return stage.waitFor(check, 'the sample clients do that', { everyMs: pollEveryMs });
}

export const sampleClientScripts = { lock, configuration };
