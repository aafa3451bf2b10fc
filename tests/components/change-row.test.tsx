import { expect, test } from 'vitest';
import { ChangeDifference } from '@/components/change-row/change-difference';
import type { ListedChange } from '@/components/change-row/change-item';
import { RecordedChangeRow } from '@/components/change-row/recorded-change-row';
import { useChangeText } from '@/components/change-row/use-change-text';
import { certaintyOf } from '@/lib/api/certainty';
import type { ChangeKind, ChangePreview, ChangeRow } from '@/lib/api/changes';
import { firstChange } from '@/lib/base/text-changes';
import { renderComponent, renderedText } from '../support/dom/render';

const at = Date.UTC(2026, 0, 2, 14, 12, 7);
const provider = `/dubbo/Orders/providers/${encodeURIComponent('dubbo://10.20.3.14:20880/Orders?side=provider&interface=Orders')}`;

function changeOf(
  kind: ChangeKind,
  preview: Omit<ChangePreview, 'id'> | null,
  recorded: Partial<ChangeRow['recorded']> = {},
  path = '/config/db',
): ListedChange {
  return {
    id: 2,
    at,
    kind,
    path,
    outcome: 'done',
    code: null,
    message: null,
    job: null,
    copy: null,
    address: null,
    name: null,
    reason: null,
    items: null,
    undoes: null,
    undoneBy: null,
    recorded: { sessionEnded: false, thinned: 0, since: null, user: null, ...recorded },
    preview: preview && { id: 2, ...preview },
  };
}

function Text({ change }: { readonly change: ListedChange }) {
  const { subject, text } = useChangeText('main')(change);
  return `${subject} | ${text}`;
}

const lostRead: ChangePreview['acl'] = {
  changes: [{ scheme: 'world', id: 'anyone', lost: ['READ'], gained: [] }],
  more: 0,
  open: [],
};
const period = 'from 2026-01-02 14:12:00 to 2026-01-02 14:12:07';

test.each([
  [
    '/config/db | log.root: WARN → ERROR',
    changeOf('set', { field: 'log.root', before: 'WARN', after: 'ERROR' }),
  ],
  ['/config/db | Removed a: 1 · +2 more', changeOf('set', { field: 'a', before: '1', more: 2 })],
  [
    '/config/db | a: 1 → 2 · +3 more',
    changeOf('set', { field: 'a', before: '1', after: '2', more: 2, moreInText: 1 }),
  ],
  [
    '/config/db | Undid deletion (3 znodes)',
    { ...changeOf('restore', null), items: 4, undoneDeletion: { znodes: 3 } },
  ],
  ['/config/db | Undid job · 4 changes', { ...changeOf('restore', null), items: 4 }],
  ['/config/db | Deleted · Hello', changeOf('delete', { before: 'Hello' })],
  ['/config/db | Everyone lost Read', changeOf('acl', { before: '--r-- world:anyone', acl: lostRead })],
  ['/config/db | Updated · Masked', changeOf('set', { omitted: 'masked' })],
  ['/config/db | Updated · Old value unknown → 5', changeOf('set', { unknown: 'old', after: '5' })],
  ['/config/db | Updated · Old and new value unknown', changeOf('set', { unknown: 'both' })],
  ['/config/db | Deleted · Old value unknown', changeOf('delete', { unknown: 'old' })],
  ['/config/db | Created · 5 · 3 more writes merged', changeOf('create', { after: '5' }, { thinned: 3 })],
  ['/dubbo/Orders/providers | 10.20.3.14:20880 joined', changeOf('create', null, {}, provider)],
  [
    '/brokers/ids | broker 2 left · Its session ended',
    changeOf('delete', null, { sessionEnded: true }, '/brokers/ids/2'),
  ],
  [
    `/config/db | Not recorded ${period} in /config/db · Net changes are listed`,
    changeOf('gap', null, { since: at - 7_000, compared: true }),
  ],
  [
    '/config/db | 2 changes of the children of /config/db were too brief to be seen',
    changeOf('gap', null, { thinned: 2 }),
  ],
])('the text and the row say "%s"', (expected, change) => {
  expect(renderedText(<Text change={change} />).trim()).toBe(expected);
  const row = renderedText(<RecordedChangeRow cluster="main" change={change} without="who" />);
  for (const part of expected.split(' | ')[1]!.split(/ · | → |: /)) expect(row).toContain(part);
});

test('a row and a notification mark a new host, and count a new time zone', () => {
  const url = (host: string, zone: string) =>
    `jdbc:mysql://${host}:3306/orders?useUnicode=true&serverTimezone=${zone}`;
  const change = changeOf('set', firstChange(url('db-old', 'Asia/Shanghai'), url('db-new', 'UTC')));
  expect(renderedText(<Text change={change} />).trim()).toBe(
    '/config/db | jdbc:mysql://[db-old → db-new]:3306/orders?useUnicode=… · +1 more',
  );
  const { container } = renderComponent(<RecordedChangeRow cluster="main" change={change} without="who" />);
  expect(Array.from(container.querySelectorAll('del, ins'), (one) => one.textContent)).toEqual([
    'db-old',
    'db-new',
  ]);
  expect(container.textContent).toContain('+1 more');
});

test.each([
  ['set', 'Before Old value unknown After Value unknown'],
  ['delete', 'Before Old value unknown After No znode'],
  ['create', 'Before No znode After Value unknown'],
] as const)(
  'the difference of a %s without images does not claim that the znode was absent',
  (kind, expected) => {
    const data = {
      change: changeOf(kind, null, { thinned: 1 }),
      before: null,
      after: null,
      certainty: certaintyOf([]),
      undo: { does: null, block: null, loses: [] },
    };
    const text = renderedText(<ChangeDifference data={data} encoding="utf-8" valueChange={() => null} />);
    expect(text).toContain(expected);
    expect(text).toContain('1 more write happened in quick succession');
  },
);
