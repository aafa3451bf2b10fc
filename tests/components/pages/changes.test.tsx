import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import * as previews from '@/app/api/clusters/[cluster]/changes/previews/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import { RecordedChangeRow } from '@/components/change-row/recorded-change-row';
import type { ChangeRow } from '@/lib/api/changes';
import { noteClients } from '@/lib/services/history/recorder/session-clients';
import { callRoute } from '../../support/console-host';
import { pageScene } from '../../support/dom/page-scene';
import { renderComponent } from '../../support/dom/render';
import { imageWith, writeHistory, type Reported } from '../../support/recorded-history';
import { ephemeralWith, providerPath, springInstance } from '../../support/recorded-instances';
import { longTest } from '../../support/wait';

const id = 'changes';
pageScene(id);
const atMs = Date.now() - 60_000;

const word = fc.stringMatching(/^[a-z]{3,8}$/);
const address = fc.tuple(fc.ipV4(), fc.integer({ min: 1_024, max: 65_535 })).map((parts) => parts.join(':'));
const kind = fc.constantFrom('create', 'delete', 'sessionEnd' as const);
const moved = (kind: Reported['kind'], path: string, value: string): Reported => ({
  kind,
  path,
  atMs,
  [kind === 'create' ? 'after' : 'before']: ephemeralWith(value),
});
const written = (path: string, before: string, after: string): Reported => ({
  kind: 'set',
  path,
  atMs,
  before: imageWith(before),
  after: imageWith(after),
});
const formats = [
  (_: string, value: string) => value,
  (key: string, value: string) => JSON.stringify({ db: { hosts: [{ [key]: value }] } }),
  (key: string, value: string) => `logging:\n  level:\n    ${key}: ${value}\n`,
  (key: string, value: string) =>
    `a.b=1\n${key}=jdbc:mysql://${value}:3306/orders?useUnicode=true&zone=UTC\n`,
];
const anyChange = fc.oneof(
  fc
    .tuple(word, word, word, word, fc.constantFrom(...formats))
    .map(([name, key, old, now, format]) =>
      written(`/config/${name}`, format(key, old), format(key, `${now}2`)),
    ),
  fc
    .tuple(kind, word, address)
    .map(([how, name, at]) => moved(how, providerPath(`a.b.${name}`, at, name), '')),
  fc.tuple(kind, word, fc.uuid(), address).map(([how, name, uuid, at]) => {
    const { path, value } = springInstance(name, uuid, at);
    return moved(how, path, value);
  }),
  fc.tuple(word, fc.uuid(), address).map(([name, uuid, at]) => {
    const { path, value } = springInstance(name, uuid, at);
    return written(path, value, value.replace('{', '{"enabled":false,'));
  }),
  fc.tuple(kind, fc.nat(99)).map(([how, broker]) => moved(how, `/brokers/ids/${broker}`, '{}')),
  fc
    .tuple(kind, word, address)
    .map(([how, name, at]) => moved(how, `/hbase/rs/${name},${at.split(':')[1]},1790000000000`, '')),
);

beforeAll(async () => {
  const seeded = await fc.sample(anyChange, { seed: 118, numRuns: 60 });
  writeHistory(
    id,
    atMs - 60_000,
    seeded.map((one, index) => ({ ...one, session: 8n + BigInt(index % 2) })),
  );
  noteClients(id, [{ session: '0x8', address: '10.9.9.9', user: null }]);
});

const list = async (query: object): Promise<ChangeRow[]> =>
  (await callRoute(changes.GET, 'GET', id, { query: { by: 'all', limit: 200, ...query } })).body.changes;

test('each path, value, address and author that a row shows finds that row', longTest, async () => {
  for (const change of await list({ by: 'others' })) {
    const { body } = await callRoute(previews.GET, 'GET', id, { query: { ids: String(change.id) } });
    const { container, unmount } = renderComponent(
      <RecordedChangeRow cluster={id} change={change} preview={body.previews[0] ?? null} />,
    );
    const parts = [...container.querySelectorAll('del, ins, bdi, .font-mono.truncate')];
    const subject = container.querySelector('[data-change] > [title]')!.getAttribute('title')!;
    const texts = [subject, ...parts.map(({ textContent }) => textContent)];
    expect(container.textContent).not.toMatch(/%3A|[\da-f]{8}-[\da-f]{4}-/);
    expect(texts.length).toBeGreaterThan(2);
    unmount();
    for (const q of texts)
      expect(
        (await list({ q })).map((row) => row.id),
        q,
      ).toContain(change.id);
  }
});
