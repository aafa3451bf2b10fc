import { expect } from 'vitest';
import type { JobKind } from '@/lib/api/job-kinds';
import { confirmOf } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { planners } from './plans';
import {
  clusters,
  leaves,
  namedSecrets,
  password,
  valueStart,
  vaults,
  type UserName,
  type World,
} from './world';

/** The steps of a run. A plan is made in one step and run in a later one, so that masks and users change in between. */

interface OpenPlan {
  readonly view: JobView;
  readonly name: UserName;
  /** Set once the plan waits for approval: the account that asked. */
  readonly account?: number;
}

export class Moves {
  private readonly open: OpenPlan[] = [];

  constructor(private readonly world: World) {}

  async plan(kind: JobKind, name = this.world.random.pick<UserName>(['op', 'ed', 'ed'])): Promise<void> {
    const { world } = this;
    const cluster = world.random.pick(clusters);
    const request = await planners[kind](world, name, cluster);
    const view = request && (await world.start(name, cluster, 'jobs', { kind, ...request }));
    world.story.push(
      `${name} plans ${kind} in ${cluster} ${JSON.stringify(request)}: ${view?.id} ${view?.state}`,
    );
    if (view?.state === 'planned' && view.items > 0) this.open.push({ view, name });
  }

  /** Nothing is written without the right, and no marker leaves its mask without `reveal` and a confirmation. */
  async run(): Promise<void> {
    const { world } = this;
    if (this.open.length === 0) return;
    const [plan] = this.open.splice(world.random.int(0, this.open.length - 1), 1) as [OpenPlan];
    const { view, account } = plan;
    const { id, kind } = view;
    const cluster = clusters.find((one) => one === view.cluster)!;
    const name = account === undefined && world.random.chance(0.3) ? 'ed' : plan.name;
    const allowUnmasking = world.random.chance(0.5);
    const before = await world.scan();
    const hidden = world.hiddenMarkers();
    const params = { cluster, id };
    const { code } = await (account === undefined
      ? world.ask(name, 'POST ./jobs/[id]', {
          params,
          body: { confirm: confirmOf(view), allowUnmasking, ...(view.needsApproval && { without: 'ask' }) },
        })
      : world.ask(name === 'op' ? 'vi' : 'op', 'POST ./jobs/[id]/approval', {
          params,
          body: { decision: 'approve', allowUnmasking },
        }));
    const ended = await world.ended('op', cluster, 'jobs', id);
    const after = await world.scan();
    world.story.push(`${name} runs ${kind} ${id}, allowUnmasking ${allowUnmasking}: ${code ?? ended?.state}`);
    if (ended?.state === 'waiting' && account === undefined)
      this.open.push({ view, name, account: world.users[name].account });
    if (ended?.done > 0) (world.ids['ran'] ??= []).push(params);
    if (ended?.done > 0) world.covered.add(`ran ${kind}`);
    if (code !== null) world.covered.add(`refused ${code}`);
    if (!world.mayEdit(name) || (account ?? world.users[name].account) !== world.users[name].account)
      expect(after, world.story.join('\n')).toEqual(before);
    if (!allowUnmasking || !world.mayReveal(name))
      expect(world.hiddenMarkers(), world.story.join('\n')).toEqual(hidden);
  }

  /** An application writes new secrets, and restores the znodes that jobs have deleted. */
  async rotate(): Promise<void> {
    const { world } = this;
    const cluster = world.random.pick(clusters);
    const client = world.clients[cluster];
    const vault = world.random.pick(vaults);
    const named = world.random.pick(Object.keys(namedSecrets));
    const values = leaves.map((leaf) => [`${vault}/${leaf}`, world.markedValue(cluster, `${vault}/${leaf}`)]);
    for (const [path, text] of [...values, [named, world.namedValue(named)]] as [string, string][]) {
      if ((await client.exists(path)).value === null)
        await client.create(path, Buffer.from(text), openAcl, 'persistent');
      else await client.setData(path, Buffer.from(text), -1);
    }
    world.story.push(`new values in ${cluster}: ${vault} and ${named}`);
  }

  async toggleMask(): Promise<void> {
    const { masks, random, story } = this.world;
    const mask = `${random.pick(clusters)}:${random.pick(vaults)}`;
    if (!masks.delete(mask)) masks.add(mask);
    story.push(`masks: ${[...masks].join(' ')}`);
    await this.world.reload();
  }

  async changeEditor(): Promise<void> {
    const { world } = this;
    const { random, users } = world;
    const groups = random.pick([['editors'], ['editors'], ['editors', 'revealers'], ['viewers']]);
    const params = { name: 'ed' };
    if (random.chance(0.3)) {
      expect(await world.json('op', 'DELETE settings/users/[name]', { params })).not.toBeNull();
      expect(
        await world.json('op', 'POST settings/users', { body: { name: 'ed', password, groups } }),
      ).not.toBeNull();
      users.ed.account += 1;
    } else
      expect(
        await world.json('op', 'PUT settings/users/[name]', { params, body: { groups } }),
      ).not.toBeNull();
    users.ed.groups = groups;
    world.logOut('ed');
    world.editorsMayEdit = random.chance(0.85);
    world.story.push(`ed is ${JSON.stringify(users.ed)}, and editors may edit: ${world.editorsMayEdit}`);
    await world.reload();
  }

  /** Work whose result is stored, and read again after the masks have changed. */
  async read(): Promise<void> {
    const { world } = this;
    const cluster = world.random.pick(clusters);
    const name = world.random.pick<UserName>(['ed', 'vi']);
    const side = (id: string) => ({ kind: 'tree', cluster: id, path: '/app' });
    await world.start(name, cluster, 'searches', { path: '/app', text: valueStart, places: ['value'] });
    await world.start(name, cluster, 'exports', {
      paths: ['/app'],
      format: world.random.pick(['yaml', 'zip', 'backup']),
    });
    await world.start(name, cluster, 'comparisons', { left: side('main'), right: side('other') });
    world.story.push(`${name} searches, exports and compares in ${cluster}`);
  }
}
