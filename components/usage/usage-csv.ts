import type { UsageResult } from '@/lib/api/usage';
import { csvLine, csvMark } from '@/lib/base/csv';
import { joinPath } from '@/lib/protocol/path';

const figures = ['znodes', 'bytes', 'ephemerals'] as const;
const spans = ['day', 'week'] as const;

const timeOf = (at: number | null): string => (at === null || at === 0 ? '' : new Date(at).toISOString());

/** One line per child, and one for those that are not listed. Unknown figures are empty. */
export function usageCsv(path: string, { children, rest, growthSince }: UsageResult): string {
  const head = [
    'path',
    ...figures,
    'unreadable',
    'last_write',
    ...spans.flatMap((span) => ['since', ...figures].map((name) => `${span}_growth_${name}`)),
  ];
  const lines = children.map((child) => [
    joinPath(path, child.name),
    ...figures.map((name) => child[name]),
    child.unreadable,
    timeOf(child.modifiedAt),
    ...spans.flatMap((span) => [
      timeOf(growthSince[span]),
      ...figures.map((name) => child.growth[span]?.[name] ?? ''),
    ]),
  ]);
  if (rest !== null) {
    const cells = [`(${rest.children} other children)`, ...figures.map((name) => rest[name])];
    lines.push(head.map((_, index) => cells[index] ?? ''));
  }
  return csvMark + [head, ...lines].map(csvLine).join('');
}
