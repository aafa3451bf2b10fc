import { Trash2 } from 'lucide-react';
import { describe, expect, test } from 'vitest';
import {
  completionOf,
  paletteLabelOf,
  normalPath,
  paletteEntries,
  type PaletteEntry,
} from '@/components/layout/palette-entries';
import { destinations } from '@/components/layout/palette-destinations';
import { en } from '@/lib/i18n/en';
import { zhCN } from '@/lib/i18n/zh-CN';
import type { ActionGroup } from '@/components/ui/actions';
import { noSavedPaths } from '@/lib/queries/saved-path-lists';

const pages = [
  { page: 'overview', title: 'Overview' },
  { page: 'tree', title: 'Tree' },
  { page: 'metrics', title: 'Metrics' },
] as const;
const offered = (...labels: string[]): ActionGroup => ({
  subject: '/app',
  actions: labels.map((label) => ({ id: label, label, icon: Trash2, run: () => undefined })),
});
const labels = (entries: readonly PaletteEntry[]): string[] => entries.map(paletteLabelOf);
const places = {
  pages,
  offers: [],
  everywhere: offered(),
  kept: noSavedPaths,
  members: ['zk1:2181', 'zk2:2181'],
  clusters: [{ id: 'prod', title: 'Production EU' }],
};

describe('the palette', () => {
  test('an empty query lists the pages and the other clusters', () => {
    expect(paletteEntries('', places, []).map((entry) => entry.kind)).toEqual([
      'page',
      'page',
      'page',
      'cluster',
    ]);
  });
  test('lists actions on the selection before pages, and global actions after them', () => {
    const all = { ...places, offers: [offered('Delete')], everywhere: offered('Theme: Dark') };
    expect(labels(paletteEntries('', all, []))).toEqual([
      'Delete',
      'Overview',
      'Tree',
      'Metrics',
      'Theme: Dark',
      'Production EU',
    ]);
  });
  test('ranks a prefix match before a substring match', () => {
    const all = { ...places, offers: [offered('Search in tree', 'Read again')] };
    expect(labels(paletteEntries('tre', all, []))).toEqual(['Tree', 'Search in tree', 'tre', 'tre']);
    expect(labels(paletteEntries('AGAIN', all, []))).toEqual(['Read again', 'AGAIN', 'AGAIN']);
  });
  test.each([
    'terminal',
    'restart',
    'token',
    'api',
    'approval',
    'approvals',
    'jobs',
    'timeline',
    'latency',
    'undo',
    'restore',
    'alert',
    'alerts',
    'add cluster',
    'live',
    'history',
    'watch',
    'settings',
    'charts',
  ])('“%s” finds a page, also in Chinese', (word) => {
    for (const { frame } of [en, zhCN]) {
      const all = destinations.map(({ name }) => ({
        page: name,
        title: frame.pages[name],
        keywords: frame.keywords[name].split(', '),
      }));
      expect(paletteEntries(word, { ...places, pages: all }, [])[0]?.kind).toBe('page');
    }
  });
  test('a client is found by name, but not listed for an empty query', () => {
    const all = { ...places, clients: [{ id: '0x1a', title: 'Kafka broker 3' }] };
    expect(labels(paletteEntries('broker', all, []))).toEqual(['Kafka broker 3', 'broker', 'broker']);
    expect(labels(paletteEntries('', all, []))).not.toContain('Kafka broker 3');
  });
  test('bookmarks are found by name and path, recent paths by path, each path once', () => {
    const kept = { bookmarks: [{ path: '/app/cfg', name: 'Orders' }], recent: ['/app/cfg', '/jobs/app'] };
    const all = { ...places, kept };
    const kinds = (text: string, known: readonly string[] = []) =>
      paletteEntries(text, all, known).map((entry) => [entry.kind, paletteLabelOf(entry)]);
    expect(kinds('orders')).toEqual([
      ['bookmark', 'Orders'],
      ['find', 'orders'],
      ['search', 'orders'],
    ]);
    expect(kinds('/app', ['/app/cfg', '/apps'])).toEqual([
      ['path', '/app'],
      ['bookmark', 'Orders'],
      ['recent', '/jobs/app'],
      ['path', '/apps'],
    ]);
    expect(kinds('').slice(0, 3)).toEqual([
      ['bookmark', 'Orders'],
      ['recent', '/jobs/app'],
      ['page', 'Overview'],
    ]);
  });
  test('lists the typed path first, then its completions, without duplicates', () => {
    const entries = paletteEntries('/app', places, ['/app', '/apps', '/application']);
    expect(entries).toEqual(['/app', '/apps', '/application'].map((path) => ({ kind: 'path', path })));
  });
  test('a partial page name ranks the page before the offers to find it', () => {
    expect(paletteEntries('met', places, [])).toEqual([
      { kind: 'page', page: 'metrics', title: 'Metrics' },
      { kind: 'find', text: 'met' },
      { kind: 'search', text: 'met' },
    ]);
    expect(paletteEntries('app/db', places, [])[0]).toEqual({ kind: 'path', path: '/app/db' });
  });
  test('a page is found by the name of a page that it replaced', () => {
    const changes = { page: 'changes', title: 'Changes', keywords: ['live', 'history'] } as const;
    for (const text of ['chan', 'live', 'hist'])
      expect(labels(paletteEntries(text, { ...places, pages: [changes] }, []))[0]).toBe('Changes');
  });
  test('a session is found by its id, hex or decimal, signed or not', () => {
    for (const text of ['0x1000A', ' 65546 ']) {
      expect(paletteEntries(text, places, [])).toContainEqual({ kind: 'session', id: '0x1000a' });
    }
    expect(paletteEntries('-1', places, [])).toContainEqual({ kind: 'session', id: '0xffffffffffffffff' });
    expect(paletteEntries('18446744073709551616', places, []).map(({ kind }) => kind)).toEqual([
      'find',
      'search',
    ]);
  });
  test('a member has entries for its commands and metrics, and a cluster is found by id or label', () => {
    expect(paletteEntries('ZK2', { ...places, shortNames: { 'zk2:2181': 'zk2' } }, [])).toEqual([
      { kind: 'member', member: 'zk2:2181', title: 'zk2' },
      { kind: 'memberCommands', member: 'zk2:2181', title: 'zk2' },
      { kind: 'memberMetrics', member: 'zk2:2181', title: 'zk2' },
      { kind: 'find', text: 'ZK2' },
      { kind: 'search', text: 'ZK2' },
    ]);
    for (const text of ['prod', 'eu']) {
      expect(paletteEntries(text, places, [])[0]).toEqual({
        kind: 'cluster',
        id: 'prod',
        title: 'Production EU',
      });
    }
  });
  test('the session and the offers to find a text stay listed when many members match', () => {
    const members = Array.from({ length: 60 }, (_, index) => `zk${index}:2181`);
    const entries = paletteEntries('2181', { ...places, members }, []);
    expect(entries).toHaveLength(40);
    expect(entries.slice(-3)).toEqual([
      { kind: 'session', id: '0x885' },
      { kind: 'find', text: '2181' },
      { kind: 'search', text: '2181' },
    ]);
  });
  test('normalizes slashes and leaves names unchanged', () => {
    expect(['a/b', '/a/', '/', '//', '/a b'].map(normalPath)).toEqual(['/a/b', '/a', '/', '/', '/a b']);
  });
  test('completion splits the path at the last slash', () => {
    expect(completionOf('/a/b/c')).toEqual({ parent: '/a/b', prefix: 'c' });
    expect(completionOf('/a')).toEqual({ parent: '/', prefix: 'a' });
    expect(completionOf('/a/')).toEqual({ parent: '/a', prefix: '' });
    expect(completionOf('met')).toBeNull();
  });
  test('a name may end in a space: lists the path as typed first, then the trimmed path', () => {
    const typed = (text: string, known: readonly string[] = []) =>
      labels(paletteEntries(text, places, known));
    expect(typed('/a ')).toEqual(['/a ', '/a']);
    expect(typed('  /a', ['/a', '/ab'])).toEqual(['/a', '/ab']);
    expect(typed('/a  ', ['/a', '/a  b'])).toEqual(['/a  ', '/a', '/a  b']);
    expect(completionOf(' /a/b ')).toEqual({ parent: '/a', prefix: 'b ' });
  });
});
