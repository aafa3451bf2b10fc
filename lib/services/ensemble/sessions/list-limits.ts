import 'server-only';
import type { ReadingSource } from '@/lib/api/reading';
import { hourMs } from '@/lib/base/duration';
import { formatBytes } from '@/lib/base/format';
import type { LocalizedText } from '@/lib/base/localized-text';
import {
  connectionsBytes,
  ownReadBytesMax,
  sessionsBytes,
  watchesBytes,
} from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { answerBytesMax } from '@/lib/services/core/probes/query-member';
import { clusterSessions } from './session-reading';

/**
 * Says why background work must not request a list from the members, or did not get it. A member builds each list in
 * one piece, so these limits cannot be replaced by a slower pace. Each reason follows "because".
 */

/** The limit for sessions that are read all the time: a fifth of what a page may read automatically. */
export const regularReadBytesMax = 200_000;

const sizeText = (bytes: number): LocalizedText => ({
  en: formatBytes(bytes, 'en'),
  zh: formatBytes(bytes, 'zh-CN'),
});
const sizeTexts = (bytes: number, limit: number) => ({ size: sizeText(bytes), limit: sizeText(limit) });

export const probedCounts = (cluster: ClusterSettings) =>
  clusterProber(cluster)
    .list()
    .flatMap(({ reading }) => (reading?.up === true ? [reading] : []));

/** Whether a member has reported its connections. Until then, the size of a list is unknown. */
export const hasProbedCounts = (cluster: ClusterSettings): boolean =>
  probedCounts(cluster).some(({ connections }) => connections !== null);

/** For `cons` on every member. */
export function whyTooManyConnections(
  cluster: ClusterSettings,
  limit = ownReadBytesMax,
): LocalizedText | null {
  const counts = probedCounts(cluster).map(({ connections }) => connections ?? 0);
  const bytes = connectionsBytes(counts);
  if (bytes <= limit) return null;
  const connections = counts.reduce((sum, count) => sum + count, 0);
  return localize('checksOff.connections', { connections, ...sizeTexts(bytes, limit) });
}

/** Without `mntr`, only a reply shows how long `dump` is. A very long one is not requested again for an hour. */
function whyMeasuredTooLong(cluster: ClusterSettings, limit: number): LocalizedText | null {
  const last = clusterSessions(cluster).current();
  if (last === null || Math.abs(clock.now() - last.at) > hourMs) return null;
  const bytes = last.sources.reduce((sum, source) => sum + source.bytes, 0);
  return bytes > ownReadBytesMax ? localize('checksOff.measured', sizeTexts(bytes, limit)) : null;
}

/** For `cons` on every member and `dump` on one. */
export function whyTooManySessions(cluster: ClusterSettings, limit = ownReadBytesMax): LocalizedText | null {
  const counts = probedCounts(cluster);
  if (counts.every(({ ephemerals }) => ephemerals === null))
    return whyTooManyConnections(cluster, limit) ?? whyMeasuredTooLong(cluster, limit);
  const bytes = sessionsBytes(counts);
  if (bytes <= limit) return null;
  const connections = counts.reduce((sum, member) => sum + (member.connections ?? 0), 0);
  const ephemerals = Math.max(...counts.map((member) => member.ephemerals ?? 0));
  return localize('checksOff.sessions', { connections, ephemerals, ...sizeTexts(bytes, limit) });
}

/** For `wchp` on every member. */
export function whyTooManyWatches(counts: {
  readonly paths: number;
  readonly watches: number;
}): LocalizedText | null {
  const bytes = watchesBytes(counts);
  if (bytes <= ownReadBytesMax) return null;
  return localize('checksOff.watches', { watches: counts.watches, ...sizeTexts(bytes, ownReadBytesMax) });
}

/** Explains the first source that failed or was truncated. Returns null if all are complete. */
export function whyIncomplete(sources: readonly ReadingSource[]): LocalizedText | null {
  const source = sources.find(({ fault, truncated }) => fault !== null || truncated);
  if (source === undefined) return null;
  const { asked: word, truncated, enableWith } = source;
  if (truncated) return localize('checksOff.truncated', { word, limit: sizeText(answerBytesMax) });
  return localize(enableWith === null ? 'checksOff.unanswered' : 'checksOff.refused', { word });
}

const isDump = ({ asked }: ReadingSource): boolean => asked === 'dump' || asked === '/dump';

/** Takes the sources of a reading of sessions. */
export const whyEphemeralsIncomplete = (sources: readonly ReadingSource[]): LocalizedText | null =>
  whyIncomplete(sources.filter(isDump));

/** Takes the sources of a reading of sessions. */
export const whyConnectionsIncomplete = (sources: readonly ReadingSource[]): LocalizedText | null =>
  whyIncomplete(sources.filter((source) => !isDump(source)));
