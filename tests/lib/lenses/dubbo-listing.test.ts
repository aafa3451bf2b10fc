import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exactFilter, type RegistryView } from '@/lib/api/applications/registry-filter';
import { dubbo } from '@/lib/lenses/dubbo';
import type { Directory } from '@/lib/lenses/dubbo/directory';
import { listedMax, listRegistry } from '@/lib/lenses/dubbo/listing';
import { readReport, type ReadReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { TreeLook, type Tree } from '../../support/lens-tree';
import { expectLinear } from '../../support/work';

const registered = (service: string, list: string, url: string): Tree => ({
  [`/dubbo/${service}/${list}/${encodeURIComponent(url)}`]: { owner: 1n },
});
const provider = (service: string, address: string, parameters = 'application=shop'): Tree =>
  registered(service, 'providers', `dubbo://${address}/${service}?${parameters}`);
const consumer = (service: string, host: string, parameters = 'application=web'): Tree =>
  registered(service, 'consumers', `consumer://${host}/${service}?${parameters}`);

async function directoryIn(...parts: readonly Tree[]): Promise<NonNullable<ReadReport['directory']>> {
  const reader = new TreeLook(Object.assign({}, ...parts) as Tree);
  return (await readReport(dubbo, new Reading(reader), '/dubbo'))!.directory!;
}

const rowsOf = (directory: Directory, filter: string, view: RegistryView = 'providers'): string[] =>
  listRegistry(directory, view, filter).entries.map((one) => `${one.interface} ${one.address}`);

test('a whole IP address matches only its host, and a part of one matches all', async () => {
  const directory = await directoryIn(
    provider('a.One', '10.20.1.1:20880'),
    provider('a.Two', '10.20.1.11:20880'),
    provider('a.Three', '110.20.1.1:20881'),
  );
  expect(rowsOf(directory, '10.20.1.1')).toEqual(['a.One 10.20.1.1:20880']);
  expect(rowsOf(directory, ' 10.20.1.11:2088 ')).toEqual(['a.Two 10.20.1.11:20880']);
  expect(rowsOf(directory, '10.20.1.11:20881')).toEqual([]);
  expect(rowsOf(directory, '10.20.1.')).toHaveLength(3);
  expect(rowsOf(directory, 'TWO')).toEqual(['a.Two 10.20.1.11:20880']);
});

test('shows the defaults of Dubbo 2.6, a missing weight, and hosts without a password or a port', async () => {
  const directory = await directoryIn(
    provider('a.One', 'admin:secret@app-1:20880', 'default.weight=5&default.group=eu&enabled=false'),
    provider('a.One', 'fe80::1:20880'),
    provider('a.One', '[fe80::2]:20880'),
    consumer('a.One', 'fe80::1'),
  );
  expect(directory.providers).toMatchObject([
    { host: 'fe80::2', weight: '100', isEnabled: true },
    { host: 'app-1', address: 'app-1:20880', application: '', weight: '5', group: 'eu', isEnabled: false },
    { host: 'fe80::1' },
  ]);
  expect(directory.consumers).toMatchObject([{ host: 'fe80::1', weight: null }]);
});

test('lists providers that are registered only by application, with or without a consumer', async () => {
  const directory = await directoryIn(consumer('a.Used', '10.0.0.9'), {
    '/dubbo/mapping/a.Used': 'shop',
    '/dubbo/mapping/a.Unused': 'shop',
    '/services/shop/10.0.0.1:20880': { owner: 1n },
  });
  expect(rowsOf(directory, '10.0.0.1')).toEqual(['a.Used 10.0.0.1:20880', 'a.Unused 10.0.0.1:20880']);
  expect(directory.providers[1]).toMatchObject({ path: '/services/shop/10.0.0.1:20880', weight: null });
  expect(directory.isPartial).toBe(false);
});

test.each<[string, Tree]>([
  ['a list is too long to read', { '/dubbo/a.Many/providers': { more: 100_001 } }],
  ['a mapping is hidden', { '/dubbo/mapping/a.Hidden': { data: 'shop', isHidden: true } }],
])('is marked as incomplete if %s', async (_, tree) => {
  expect((await directoryIn(provider('a.One', '10.0.0.1:1'), tree)).isPartial).toBe(true);
});

test('a long list is cut and counted, with work that grows linearly', async () => {
  const base = await directoryIn(provider('a.One', '10.0.0.1:1'));
  const withProviders = (count: number): Directory => ({
    ...base,
    providers: Array.from({ length: count }, (_, at) => ({ ...base.providers[0]!, host: `app-${at}` })),
  });
  const { groups, totals } = listRegistry(withProviders(3_000), 'hosts', '');
  expect([groups.length, totals.hosts, groups[10]!.name]).toEqual([listedMax, 3_000, 'app-10']);
  expectLinear(2_000, (size) => {
    const directory = withProviders(size);
    return () => void listRegistry(directory, 'hosts', 'shop');
  });
});

test('each group counts, and leads to, exactly the registrations that were written', async () => {
  const written = fc.record({
    service: fc.constantFrom('a.User', 'a.UserAdmin', 'b.User'),
    host: fc.constantFrom('10.0.0.1', '10.0.0.11', 'app', 'app-1'),
    application: fc.constantFrom('app', 'app-1', ''),
    side: fc.constantFrom('providers' as const, 'consumers' as const),
  });
  const lists = fc.uniqueArray(written, { minLength: 1, selector: (one) => JSON.stringify(one) });
  const property = fc.property(lists, async (all) => {
    const directory = await directoryIn(
      ...all.map(({ service, host, application, side }) =>
        side === 'providers'
          ? provider(service, `${host}:20880`, `application=${application}`)
          : consumer(service, host, `application=${application}`),
      ),
    );
    for (const field of ['host', 'application'] as const) {
      const { groups } = listRegistry(directory, `${field}s`, '');
      expect(groups.map(({ name }) => name).sort()).toEqual(
        [...new Set(all.map((one) => one[field]))].sort(),
      );
      for (const { name, provides, consumes } of groups)
        for (const [side, count] of [
          ['providers', provides],
          ['consumers', consumes],
        ] as const) {
          const wanted = all
            .filter((one) => one[field] === name && one.side === side)
            .map(({ service }) => service);
          const { entries } = listRegistry(directory, side, exactFilter(field, name));
          expect(entries.map((one) => one.interface).sort()).toEqual(wanted.sort());
          expect(count).toBe(new Set(wanted).size);
        }
    }
  });
  await fc.assert(property, { numRuns: 50 });
});
