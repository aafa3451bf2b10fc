import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { NodeResponse } from '@/lib/api/znodes';
import { planSave, type Choice, type Conflict } from '@/lib/data/editing/edit';
import { DraftStore } from '@/lib/queries/draft-store';
import { memoryStorage } from '../../support/memory-storage';
import { formats, type Editor, type Format, type Settings } from './model-editors';
import { longTest } from '../../support/wait';

// A user edits, navigates and saves, while another client writes, deletes and recreates. Nothing may disappear unless the user chose that.

const actions = [
  'type',
  'type',
  'type',
  'write',
  'write',
  'save',
  'save',
  'continue',
  'go',
  'reload',
  'view',
  'delete',
  'recreate',
  'discard',
] as const;
const steps = fc.array(fc.tuple(fc.constantFrom(...actions), fc.noBias(fc.nat())), {
  minLength: 40,
  maxLength: 60,
});
const bugs = ['ignores the czxid', 'does not merge', 'does not store drafts'] as const;

interface Znode {
  czxid: number;
  version: number;
  settings: Settings;
  isDeleted?: boolean;
}

interface Place {
  readonly cluster: string;
  readonly path: string;
  znode: Znode;
  /** The user's edit and the version it is based on. */
  typed?: { base: Settings; mine: Settings };
}

class World {
  readonly seen = new Set<string>();
  private counter = 10;
  private readonly storage = memoryStorage().storage;
  private readonly places: Place[] = ['test /a', 'test /b', 'prod /a'].map((name) => ({
    cluster: name.split(' ')[0]!,
    path: name.split(' ')[1]!,
    znode: { czxid: 1, version: 0, settings: { k1x: 1, k2x: 2, k3x: 3, k4x: 4 } },
  }));
  private place = this.places[0]!;
  private store = this.newStore();
  private editor: Editor;

  constructor(
    private readonly format: Format,
    private readonly bug?: (typeof bugs)[number],
  ) {
    this.editor = format.open(this.store, this.key);
  }

  async run(all: readonly (readonly [(typeof actions)[number], number])[]) {
    await this.editor.follow(this.node());
    for (const [action, random] of all) {
      await this.perform(action, random);
      await this.editor.follow(this.node());
      const { typed, znode } = this.place;
      expect(this.editor.shown()).toEqual(typed?.mine ?? znode.settings);
      expect(this.store.list().length).toBe(this.places.filter((place) => place.typed).length);
    }
  }

  private async perform(action: (typeof actions)[number], random: number) {
    const { place } = this;
    const { znode, typed } = place;
    if (action === 'type') {
      const base = typed?.base ?? znode.settings;
      const mine = this.changed(this.editor.shown(), random);
      this.editor.type(mine);
      place.typed = isDeepStrictEqual(base, mine) ? undefined : { base, mine };
    } else if (action === 'write')
      this.writeOutside(random % 5 === 0 ? this.places[random % 3]! : place, random);
    else if (action === 'delete') znode.isDeleted = true;
    else if (action === 'recreate') this.create(this.changed(znode.settings, random));
    else if (action === 'view') this.editor.toggleView();
    else if (action === 'discard') this.dropDraft();
    else if (action === 'save' || action === 'continue') await this.review(action, random);
    else {
      if (action === 'go') this.place = this.places[random % 3]!;
      else {
        if (this.bug !== 'does not store drafts') this.store.flush();
        this.store = this.newStore();
      }
      this.editor = this.format.open(this.store, this.key);
    }
  }

  private async review(
    action: 'save' | 'continue',
    random: number,
    choices = new Map<string, Choice>(),
  ): Promise<void> {
    const { znode, typed } = this.place;
    if (typed === undefined) return;
    const { edit, current, merger } = await this.editor.review(znode.isDeleted ? null : this.node());
    const used = this.bug === 'does not merge' ? { ...merger, merge: () => edit.draft } : merger;
    const open = planSave(used, edit, current, choices).conflicts.filter(({ choice }) => choice === null);
    for (const [index, { id, allowsBoth }] of open.entries())
      choices.set(id, (['mine', 'theirs', 'both'] as const)[(random >> index) % (allowsBoth ? 3 : 2)]!);
    const plan = planSave(used, edit, current, choices);
    expect(['ready', 'same']).toContain(plan.state);
    const result = this.format.read(plan.content);
    checkMerge(typed.base, typed.mine, znode.isDeleted ? typed.base : znode.settings, result, plan.conflicts);
    for (const fact of [plan.drift, ...plan.conflicts.map(({ choice }) => choice!)]) this.seen.add(fact);
    if (current === null) this.create(result);
    else if (random % 7 === 1) {
      // The other client writes first, so this write is rejected. The user's choices so far are kept.
      this.writeOutside(this.place, random >> 3);
      return this.review(action, random >> 1, choices);
    } else if (action === 'continue' && plan.state === 'ready') {
      this.place.typed = { base: znode.settings, mine: result };
      return this.editor.rebase(this.node(), plan.content);
    } else this.place.znode = { ...znode, version: znode.version + 1, settings: result };
    this.dropDraft();
  }

  /** Adds, removes or changes one setting. */
  private changed(settings: Settings, random: number): Settings {
    const entries = Object.entries(settings);
    const kind = random % 4;
    const at = (random >> 2) % (entries.length + 1);
    const value = 1 + ((random >> 8) % 31);
    if (kind === 0 || at === entries.length) entries.splice(at, 0, [`k${(this.counter += 1)}x`, value]);
    else if (kind === 1) entries.splice(at, 1);
    else entries[at]![1] = value;
    return Object.fromEntries(entries);
  }

  private writeOutside(place: Place, random: number) {
    const { znode } = place;
    if (!znode.isDeleted)
      place.znode = { ...znode, version: znode.version + 1, settings: this.changed(znode.settings, random) };
  }

  private create(settings: Settings) {
    this.place.znode = { czxid: (this.counter += 1), version: 0, settings };
  }

  private dropDraft() {
    this.store.drop(this.key);
    this.place.typed = undefined;
  }

  private node(): NodeResponse {
    const { czxid, version, settings } = this.place.znode;
    const stat = {
      czxid: this.bug === 'ignores the czxid' ? '0x1' : `0x${czxid}`,
      version,
      aversion: version,
    };
    return {
      path: this.place.path,
      stat,
      dataOmitted: null,
      protobuf: null,
      encoding: 'utf-8',
      masked: false,
      ...this.format.store(settings),
    } as NodeResponse;
  }

  private get key() {
    return { user: 'ann', cluster: this.place.cluster, path: this.place.path, part: 'value' } as const;
  }

  private newStore() {
    return new DraftStore(
      () => this.storage,
      'draft:',
      () => undefined,
    );
  }
}

function checkMerge(
  base: Settings,
  mine: Settings,
  theirs: Settings,
  result: Settings,
  conflicts: readonly Conflict[],
) {
  for (const name of Object.keys({ ...base, ...mine, ...theirs, ...result })) {
    const choice = conflicts.find((one) =>
      [one.place, one.base, one.mine, one.theirs].join().includes(name),
    )?.choice;
    if (mine[name] !== base[name] && choice !== 'theirs') expect(result[name], `my ${name}`).toBe(mine[name]);
    if (theirs[name] !== base[name] && choice !== 'mine')
      expect(result[name], `their ${name}`).toBe(theirs[name]);
    expect([mine[name], theirs[name]]).toContain(result[name]);
  }
}

test.each(Object.keys(formats))(
  'neither typed text nor another client’s change is lost: %s',
  longTest,
  async (name) => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(steps, async (all) => {
        const world = new World(formats[name]!);
        await world.run(all);
        for (const fact of world.seen) seen.add(fact);
      }),
      { numRuns: 50 },
    );
    expect([...seen]).toEqual(
      expect.arrayContaining(['none', 'changed', 'recreated', 'deleted', 'mine', 'theirs']),
    );
  },
);

test.each(bugs)('the model detects an editor that %s', async (bug) => {
  const property = fc.property(steps, (all) => new World(formats['compact JSON']!, bug).run(all));
  await expect(fc.assert(property, { endOnFailure: true })).rejects.toThrow('Property failed');
});
