import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { journalAclEntriesMax } from '@/lib/api/changes';
import { findJobKind } from '@/lib/api/job-kinds';
import { terminal } from '@/lib/i18n/en/terminal';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { api } from '@/lib/queries/api';
import { pageScene } from '../../support/dom/page-scene';
import { plant } from '../../support/plant';
import { sources } from '../../support/sources';
import {
  dialogMethods,
  enter,
  id,
  jobMethods,
  terminalMethods,
  type Effect,
  type Place,
} from './write-methods';

// Takes every method of writing through every kind of warning.
const { scene, open } = pageScene(id, { juteMaxBuffer: 20_000 });

interface Warning {
  readonly effects: readonly Effect[];
  readonly text: RegExp | null;
  readonly root?: string;
  readonly value?: string;
  readonly oldValue?: string;
  readonly oldAcl?: readonly Acl[];
  readonly parentAcl?: readonly Acl[];
}

const irreversible = /Undo will not work/;

const oldValue = '{"limit":1}';
const all = ['set', 'create', 'copy', 'delete', 'acl'] as const;
const closed = [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }];
const longAcl = Array.from({ length: journalAclEntriesMax }, (_, at) => ({
  scheme: 'ip',
  id: `10.0.0.${at}`,
  perms: 1,
}));
const warnings: Record<string, Warning> = {
  nothing: { effects: all, text: null },
  'an application': {
    effects: all,
    root: '/kafka/config/topics',
    text: /Brokers do not notice|Kafka uses these/,
  },
  'a protected parent': {
    effects: ['create', 'copy'],
    parentAcl: closed,
    text: /is protected. Without its ACL, everyone can write/,
  },
  'a protected znode that is opened': {
    effects: ['acl'],
    oldAcl: closed,
    text: /Any client that can connect/,
  },
  'a syntax error': { effects: ['set', 'create'], value: '{"limit":2,}', text: /Remove the comma/ },
  'a repeated key': {
    effects: ['set', 'create'],
    value: '{"limit":2,"limit":3}',
    text: /“limit” is already in line \d+\. This last one wins/,
  },
  'an ACL that the history cannot keep': {
    effects: ['delete', 'acl'],
    oldAcl: [...openAcl, ...longAcl],
    text: irreversible,
  },
  'a value that an undo cannot write': {
    effects: ['set'],
    oldValue: oldValue.padEnd(19_990),
    text: irreversible,
  },
  'a znode that an undo cannot delete': {
    effects: ['create', 'copy'],
    parentAcl: [{ ...openAcl[0]!, perms: 23 }],
    text: irreversible,
  },
  'advice that fails to load': { effects: all, text: /could not be loaded/ },
};

beforeAll(async () => {
  const names = ['brokers/ids', 'brokers/topics', 'controller_epoch', 'admin', 'cluster', 'config/topics'];
  await plant(scene.client, Object.fromEntries(names.map((name) => [`/kafka/${name}`, ''])));
  expect((await api('GET clusters/[cluster]/lenses', { cluster: id })).lenses).toHaveLength(1);
});

let places = 0;

async function arrange(name: string) {
  const {
    root = '/plain',
    value = '{"limit":2}',
    oldAcl = openAcl,
    parentAcl = openAcl,
    ...warning
  } = warnings[name]!;
  const { client } = scene;
  const parent = `${root}/p${(places += 1)}`;
  const old = `${parent}/old`;
  const added = `${parent}/added`;
  await plant(client, { [parent]: '' });
  await client.create(old, Buffer.from(warning.oldValue ?? oldValue), oldAcl, 'persistent');
  const stateOf = () => Promise.all([old, added].map(async (path) => (await client.exists(path)).value));
  let before: ReturnType<typeof stateOf>;
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const { fetch } = globalThis;
  onTestFinished(() => void (globalThis.fetch = fetch));
  const show: Place['show'] = (page, query = '') => {
    // A method may need to delete a child first.
    before = client.setACL(parent, parentAcl, -1).then(stateOf);
    globalThis.fetch = async (url, init) => {
      await before;
      if (!String(url).endsWith('/advice')) return fetch(url, init);
      await released;
      return name === 'advice that fails to load'
        ? Promise.reject(new TypeError('offline'))
        : fetch(url, init);
    };
    return open(`/c/${id}/tree?${query}`, page);
  };
  const [cluster] = (await api('GET clusters')).clusters;
  return {
    place: { cluster: cluster!, client, parent, old, added, value, show },
    release,
    expectUnchanged: async () => expect(await stateOf()).toEqual(await before),
    async expectWritten() {
      await waitFor(async () => expect(await stateOf()).not.toEqual(await before));
      if (parentAcl === closed) expect((await client.getACL(added)).value.acl).toEqual(closed);
    },
  };
}

const applicable = (effect: Effect) =>
  Object.keys(warnings).filter((name) => warnings[name]!.effects.includes(effect));
const notes = () =>
  [...document.querySelectorAll('[data-note=warn], [data-note=danger]')]
    .map((note) => note.textContent)
    .join();

const confirmButton = (isFinal: boolean) =>
  waitFor(() => {
    const button = document.querySelector<HTMLElement>('[data-confirm]')!;
    expect(button).not.toBeNull();
    if (isFinal)
      expect(`${button.textContent} ${button.getAttribute('aria-disabled')}`).not.toMatch(
        /Confirm|^Delete \D|Checking|true/,
      );
    return button;
  });

describe.each(Object.entries({ ...jobMethods, ...dialogMethods }))('%s', (method, [effect, start]) => {
  // The console cannot have written a value that is too large for it.
  const names = applicable(effect)
    .filter((name) => method !== 'changes/change-dialog' || !warnings[name]!.oldValue)
    // This revocation opens nothing.
    .filter((name) => method !== 'aclChange' || warnings[name]!.oldAcl !== closed);
  test.each(names)('warns of %s, also after an early confirmation', async (name) => {
    const { place, release, expectUnchanged, expectWritten } = await arrange(name);
    const { text: usual, parentAcl } = warnings[name]!;
    // In the review of an undo, the usual words would say that this undo fails.
    const isOfUndo = ['restore', 'undoChanges'].includes(method) && usual === irreversible;
    const text = isOfUndo ? /After this undo, 1 znode cannot be changed back/ : usual;
    await start(place);
    await userEvent.click(await confirmButton(false));
    await expectUnchanged();
    release();
    if (text === null && (method in dialogMethods || findJobKind(method)!.isPredictable))
      return expectWritten();
    await confirmButton(true);
    if (method === 'bringOver' && parentAcl === closed) {
      // The znode follows its parent, so the review warns only if the user prefers the source's ACL.
      expect(notes()).toBe('');
      screen.getByRole('radio', { name: 'Use the ACLs of the target', checked: true });
      await userEvent.click(screen.getByRole('radio', { name: 'Use the ACLs of the source' }));
      await waitFor(() => expect(notes()).toMatch(text!));
      await confirmButton(true);
    }
    // A revocation from everyone who keeps Admin has its own note.
    expect(notes()).toMatch(text ?? (method === 'aclChange' ? /^Everyone keeps/ : /^$/));
    await expectUnchanged();
    if (parentAcl === closed)
      await userEvent.click(screen.getByRole('radio', { name: /^Use the ACL(s of the target| of)/ }));
    const typed = screen.queryByText(/^Type \w+ to confirm/);
    if (typed)
      await userEvent.type(screen.getByLabelText(typed.textContent), typed.textContent.split(' ')[1]!);
    await userEvent.click(await confirmButton(true));
    await expectWritten();
  });
});

describe.each(Object.entries(terminalMethods))('the command %s', (_, [effect, start]) => {
  test.each(applicable(effect))('warns of %s', async (name) => {
    const { place, release, expectUnchanged, expectWritten } = await arrange(name);
    const { text, parentAcl } = warnings[name]!;
    release();
    await start(place);
    if (text !== null) {
      await waitFor(() => expect(notes()).toMatch(text));
      await expectUnchanged();
      await enter(userEvent.setup(), parentAcl === closed ? 'parent' : 'yes');
    }
    await expectWritten();
    await screen.findByText(effect === 'create' ? /^Created/ : new RegExp(terminal.notes.changed));
    await enter(userEvent.setup(), 'clear');
  });
});

test('each review is in the table', () => {
  const files = sources(/^(app|components)\/.*\.tsx$/).filter(({ text }) =>
    /<(ReviewDialog|DraftReview|SubmitButton)\s/.test(text),
  );
  const known = [...Object.keys(dialogMethods), 'editing/draft-review', 'review/review-dialog'];
  expect(files.map(({ file }) => file).sort()).toEqual(known.map((name) => `components/${name}.tsx`).sort());
});
