import 'server-only';
import { shortened } from '@/lib/api/errors';
import type { ApplicationDifference, DifferenceGroup, ZnodeDifference } from '@/lib/api/watch-differences';
import { isLeading } from '@/lib/api/watch-modes';
import { changeText } from '@/lib/base/marked-change';
import { shortPath } from '@/lib/base/readable-names';
import { oneLine } from '@/lib/services/core/access/one-line';
import type { SummedLists } from '@/lib/services/history/watches/net/differences';
import { isBulk } from '@/lib/services/history/watches/net/summary';
import { authorOf } from '@/lib/services/history/watches/streamed-changes';

/** The text of a watch's message to an alert target. Like alerts, it is in English. */

const linesMax = 10;
const namesMax = 3;
/** Slack and e-mail get 4,000 characters. */
const lineCharsMax = 350;
const pathCharsMax = 200;
const verbs: Readonly<Record<string, string>> = {
  create: 'created',
  delete: 'deleted',
  acl: 'got a new ACL',
};
const outcomes = {
  lostServices: 'has interfaces with fewer providers',
  lostBrokers: 'lost a broker, and has another',
  changed: 'has other parameters',
  newRelease: 'came back with another release',
  back: 'restarted or moved',
} as const;
const unreadable = 'is no longer readable by the console, so its changes are not reported';
const omissions = {
  masked: 'value masked',
  noAuth: 'value hidden',
  tooLarge: 'value too large to show',
  same: 'same value',
} as const;

const counted = (count: number, word: string): string => `${count} ${word}${count === 1 ? '' : 's'}`;

function valuesOf({ kind, preview }: ZnodeDifference): string | null {
  if (preview === null || kind === 'acl') return null;
  const { omitted, unknown, more = 0, moreInText = 0, secrets } = preview;
  if (omitted !== undefined) return omissions[omitted];
  if (unknown === 'both') return 'value unknown';
  const text = changeText(unknown === 'old' ? { ...preview, before: '(unknown)' } : preview);
  const changed = secrets === undefined ? '' : ` (changed secrets: ${secrets.join(', ')})`;
  if (more + moreInText === 0) return text + changed;
  const others = counted(more + moreInText, moreInText > 0 ? 'other difference' : 'other field');
  return `${text} and ${others}${changed}`;
}

function znodeLine(change: ZnodeDifference): string {
  const { id, first, writes, path, kind, recorded } = change;
  // The author of the last change need not have made the others.
  const author = first === id ? authorOf(change) : null;
  const values = valuesOf(change);
  const verb = recorded?.unreadable === true ? unreadable : (verbs[kind] ?? 'changed');
  const what = `${shortened(shortPath(path), pathCharsMax)} ${verb}`;
  return `${what}${author === null ? '' : ` by ${author}`}${values === null ? '' : `: ${values}`}${writes > 1 ? ` (${writes} writes)` : ''}`;
}

function firstOf(texts: readonly string[]): string {
  const more = texts.length - namesMax;
  return texts.slice(0, namesMax).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

function parameterText(
  one: ApplicationDifference['parameters'][number],
  unit: ApplicationDifference['unit'],
): string {
  const { before, after, instances, of } = one;
  const verb = after === undefined ? ' removed' : before === undefined ? ' added' : '';
  const where =
    unit === 'brokers' && of !== undefined
      ? of
      : `${counted(instances, 'instance')}${of === undefined ? '' : ` of ${of}`}`;
  return `${changeText(one)}${verb} on ${where}`;
}

function applicationLine(line: ApplicationDifference): string {
  const { name, unit, outcome, before, after, left, joined, departed, lostServices, parameters } = line;
  const counts = before === null || before === after ? '' : `${before} → ${after}`;
  const isOfCount = outcome === 'fewer' || outcome === 'more';
  const isOfInstances = isOfCount || outcome === 'lostBrokers';
  const headline = isOfCount
    ? `has ${outcome} ${unit}${counts && `: ${counts}`}`
    : `${outcomes[outcome]}${counts && ` (instances: ${counts})`}`;
  const details = [
    isOfInstances && left.length > 0 && `${firstOf(left)} left`,
    isOfInstances && joined.length > 0 && `${firstOf(joined)} joined`,
    departed.length > 0 && `${firstOf(departed)} joined and left again`,
    after !== 0 &&
      firstOf(
        lostServices.map(
          (one) => `${one.name} ${one.isLast ? 'lost its last provider' : `${one.before} → ${one.after}`}`,
        ),
      ),
    firstOf(parameters.map((one) => parameterText(one, unit))),
  ];
  return [`${shortened(name, pathCharsMax)} ${headline}`, ...details].filter(Boolean).join('. ');
}

function groupText({ kind, path, count }: DifferenceGroup): string {
  const znodes = counted(count, 'znode');
  const place = shortened(path, pathCharsMax);
  const texts = {
    created: `${znodes} created in ${place}`,
    deleted: `${znodes} deleted in ${place}`,
    same: `${znodes} changed and changed back`,
    passing: `${znodes} came and went below ${place}`,
    back: `${counted(count, 'application')} restarted or moved, with as many instances as before`,
    consumers: `${counted(count, 'consumer')} came, went or restarted`,
    metadata: `${znodes} of the applications’ folders and metadata changed`,
  };
  return texts[kind];
}

/** It has the lines of the page, in their order. */
export function watchText(
  path: string,
  { count, applications, znodes, groups }: SummedLists,
  { hasGap }: { readonly hasGap: boolean },
): string {
  const lines = [
    ...applications.filter(isLeading).map(applicationLine),
    ...znodes.map(znodeLine),
    ...applications.filter((line) => !isLeading(line)).map(applicationLine),
    ...groups.filter(isBulk).map(groupText),
  ].slice(0, linesMax);
  const rest = [
    ...(count > lines.length ? [counted(count - lines.length, 'more difference')] : []),
    ...groups.filter((group) => !isBulk(group)).map(groupText),
  ];
  return [
    `${count === 0 ? 'No differences' : counted(count, 'difference')} in the watch of ${shortened(path, pathCharsMax)}`,
    ...lines.map((line) => shortened(line, lineCharsMax)),
    ...(rest.length > 0 ? [`${count === 0 ? 'Only' : 'Also'}: ${rest.join('; ')}`] : []),
    ...(hasGap ? ['The history has a gap in this time, so changes may be missing.'] : []),
  ]
    .map(oneLine)
    .join('\n');
}
