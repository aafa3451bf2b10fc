import { act, renderHook } from '@testing-library/react';
import { describe, expect, test } from 'vitest';
import { paletteEntries, type PaletteEntry } from '@/components/layout/palette-entries';
import { useHighlight } from '@/components/layout/palette-highlight';
import { knownEntries, searchFor } from '@/components/layout/palette-znodes';
import { groupBy } from '@/lib/base/group-by';
import { ancestorPaths, nodeName, parentPath } from '@/lib/protocol/path';
import type { KnownNames } from '@/lib/queries/known-names';
import { companyZnodes, hostsOf, interfaceOf } from '../support/company-data';

const paths = new Set(companyZnodes.flatMap(({ path }) => [...ancestorPaths(path).slice(1), path]));
const company: KnownNames = {
  lists: [...groupBy([...paths], parentPath)].map(([path, own]) => ({
    path,
    names: own.map(nodeName),
    hasServices: path === '/dubbo' || path === '/services',
  })),
  registries: [
    {
      root: '/dubbo',
      hosts: hostsOf('order'),
      applications: ['mall-order'],
      withoutProviders: ['config', 'mapping', 'metadata'],
      mappedOnly: ['com.example.trade.CartFacade'],
    },
  ],
  isCut: false,
  isScanning: false,
  loaded: new Map(),
};
const query = interfaceOf('order', 'OrderQuery');
const rowOf = (entry: PaletteEntry): string => ('path' in entry ? entry.path : entry.kind);
const found = (text: string, known = company): string[] => knownEntries(known, text).map(rowOf);

describe('a pasted error or key', () => {
  const gray = {
    root: '/gray',
    hosts: [],
    applications: [],
    withoutProviders: [],
    mappedOnly: ['a.Gray', query],
  };
  const known = { ...company, registries: [gray, ...company.registries] };
  const rows = (text: string): string[] => searchFor(known, text).found.map(rowOf);

  test('leads to each registry that has the interface, the default one first', () => {
    expect(rows(`eu/${query}:1.0.0`)).toEqual([`/dubbo/${query}/providers`, `/gray/${query}/providers`]);
    expect(rows('a.Gray:1')).toEqual(['/gray/a.Gray/providers']);
    expect(rows('a.Outer$Unknown:1')).toEqual(['/dubbo/a.Outer%24Unknown/providers']);
  });

  test('the registry with the consumer’s host comes first, and a key needs no package', () => {
    const registries = [{ ...gray, hosts: ['10.9.0.1'] }, ...company.registries];
    const error = `No provider available for the service ${query} on the consumer 10.9.0.1 using`;
    expect(searchFor({ ...known, registries }, error).found.map(rowOf)[0]).toBe(`/gray/${query}/providers`);
    expect(searchFor(known, 'Gray:1').found).toMatchObject([{ name: 'a.Gray:1' }]);
    expect(rows('Note:1')).toEqual([]);
  });

  test('a cut line searches for the start of the name', () => {
    expect(rows(`No provider available for the service ${query.slice(0, -4)}`)[0]).toBe(
      `/dubbo/${query}/providers`,
    );
  });

  test('the other entries search for the interface, and not for the whole message', () => {
    const error = `No provider available for the service ${query} from registry zk:2181`;
    expect(searchFor(known, error)).toMatchObject({ text: query, found: [{ kind: 'request' }, {}] });
    expect(searchFor({ ...known, registries: [] }, error)).toMatchObject({ text: query });
  });

  test('a path without its first slash stays a path', () => {
    expect(searchFor(known, `dubbo/${query}`)).toEqual({ text: `dubbo/${query}`, found: [] });
    expect(searchFor({ ...known, registries: [] }, 'jobs/a.Mailer').text).toBe('jobs/a.Mailer');
  });
});

describe('known names', () => {
  test('an interface that only the mapping names leads to its providers', () => {
    expect(found('CartFacade')).toEqual(['/dubbo/com.example.trade.CartFacade/providers']);
  });

  test('a Dubbo service leads to its providers, then to its znode, and never to its URLs', () => {
    expect(found('orderqueryservice')).toEqual([
      `/dubbo/${query}/providers`,
      `/dubbo/${query}`,
      `/dubbo/mapping/${query}`,
      `/dubbo/metadata/${query}`,
    ]);
  });

  test('a service leads to its providers also if a role hides the registry', () => {
    expect(found('OrderQueryService', { ...company, registries: [] })[0]).toBe(`/dubbo/${query}/providers`);
  });

  test('a service of a large registry, which has no list of its own, leads to its providers if it has them', () => {
    const large = { ...company, lists: company.lists.filter(({ path }) => path === '/dubbo') };
    expect(found('OrderQueryService', large)[0]).toBe(`/dubbo/${query}/providers`);
    const registries = [{ ...company.registries[0]!, withoutProviders: [query] }];
    expect(found('OrderQueryService', { ...large, registries })).toEqual([`/dubbo/${query}`]);
  });

  test('a whole name precedes a part, and a service precedes other znodes', () => {
    expect(found('gateway')).toEqual(['/services/gateway', '/config/gateway']);
    expect(found('config')[0]).toBe('/config');
    const refunds = found('RefundService');
    expect(refunds).toHaveLength(8);
    expect(refunds.filter((path) => path.includes('OrderRefund'))).toEqual([]);
    expect(found('OrderQ')[0]).toBe(`/dubbo/${query}/providers`);
  });

  test('a whole IP address finds its host, and no longer address', () => {
    expect(found('10.20.1.11')).toEqual(['host', '/services/mall-order/10.20.1.11:20880']);
    expect(found('10.20.1.1')).toEqual([]);
  });

  test('the lists of this tab add new znodes, and remove deleted ones with their descendants', () => {
    const loaded = new Map([['/config', ['gateway-v2']]]);
    expect(found('gateway', { ...company, loaded })).toEqual(['/services/gateway', '/config/gateway-v2']);
    expect(found('routes.json', { ...company, loaded })).toEqual([]);
  });

  test('they follow pages, precede recent paths and the offers to search, and repeat no path', () => {
    const sources = {
      pages: [{ page: 'tree', title: 'Gateway' }] as const,
      offers: [],
      everywhere: { subject: '', actions: [] },
      kept: { bookmarks: [], recent: ['/config/gateway/routes.json', '/config/gateway'] },
      members: [],
      clusters: [],
      found: knownEntries(company, 'gateway'),
    };
    expect(paletteEntries('gateway', sources, []).map(rowOf)).toEqual([
      'page',
      '/services/gateway',
      '/config/gateway',
      '/config/gateway/routes.json',
      'find',
      'search',
    ]);
  });
});

describe('the highlighted row', () => {
  function highlight(isAwaiting: boolean) {
    const entered: string[] = [];
    const hook = renderHook(
      (props: { text: string; keys: string[]; isAwaiting: boolean }) =>
        useHighlight({ ...props, onEnter: (index) => entered.push(props.keys[index]!) }),
      { initialProps: { text: 'a', keys: ['find'], isAwaiting } },
    );
    return { ...hook, entered };
  }

  test('stays the same when rows arrive above it, until the user types', () => {
    const { result, rerender, entered } = highlight(false);
    rerender({ text: 'a', keys: ['znode', 'find'], isAwaiting: false });
    act(() => result.current.enter());
    expect(entered).toEqual(['find']);
    rerender({ text: 'ab', keys: ['znode', 'find'], isAwaiting: false });
    expect(result.current.current).toBe(0);
  });

  test('is none while the names load, and an early Enter opens the best one', () => {
    const { result, rerender, entered } = highlight(true);
    act(() => result.current.enter());
    expect([result.current.current, entered]).toEqual([-1, []]);
    rerender({ text: 'a', keys: ['znode', 'find'], isAwaiting: false });
    expect(entered).toEqual(['znode']);
  });

  test('typing cancels an early Enter', () => {
    const { result, rerender, entered } = highlight(true);
    act(() => result.current.enter());
    rerender({ text: 'ab', keys: ['find'], isAwaiting: true });
    rerender({ text: 'a', keys: ['znode', 'find'], isAwaiting: false });
    expect(entered).toEqual([]);
  });
});
