import 'server-only';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { isSameSetting } from '@/lib/config/same-setting';
import type { ConsoleSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { Delivery } from './delivery';
import { migrateSentAlerts, receiversOf, urlsOf } from './sent-alerts';
import { writeOrCatchUp } from '@/lib/services/core/disk/disk-state';

/** The alert targets of the settings in force. A target that survives a reload keeps its state. */

export interface ActiveTarget {
  /** Unique. */
  readonly name: string;
  readonly target: AlertTarget;
  readonly delivery: Delivery;
}

/** A target without a name is named after its type: `slack`, `slack-2`. */
function namesOf(targets: readonly AlertTarget[]): string[] {
  const given = new Set(targets.map(({ name }) => name));
  const taken = new Set<string>();
  return targets.map(({ name: own, type }) => {
    let name = own ?? type;
    for (let count = 2; taken.has(name) || (name !== own && given.has(name)); count += 1)
      name = `${own ?? type}-${count}`;
    taken.add(name);
    return name;
  });
}

const hasSameUrls = (one: AlertTarget, other: AlertTarget): boolean =>
  one.type === other.type && isSameSetting(urlsOf(one), urlsOf(other));
const hasSameRecipients = (one: AlertTarget, other: AlertTarget): boolean =>
  hasSameUrls(one, other) &&
  one.type === 'email' &&
  other.type === 'email' &&
  isSameSetting(one.to, other.to);

/** The alert of a damaged database must not depend on that database. */
function migrateReceivers(alerts: readonly AlertTarget[]): void {
  try {
    writeOrCatchUp('alertReceivers', () => migrateSentAlerts(alerts.flatMap(receiversOf)));
  } catch (error) {
    consoleHost().log.warn({ event: 'sentAlertsNotRead', err: error }, 'alerts may be sent again');
  }
}

function follow(before: readonly ActiveTarget[], settings: ConsoleSettings): ActiveTarget[] {
  // The alerts of a disabled cluster stay open, because nothing shows that they are over.
  const { alerts } = settings;
  const clusters = listedClusters(settings);
  const now = clock.now();
  const earlier = before.map(({ target }) => target);
  if (!isSameSetting(earlier, alerts)) migrateReceivers(alerts);
  const unmatched = new Set(before);
  const kept = new Map<number, Delivery>();
  // Several targets may share a URL, so the closest matches are made first.
  for (const matches of [isSameSetting, hasSameRecipients, hasSameUrls])
    alerts.forEach((target, index) => {
      const found = kept.has(index) ? undefined : [...unmatched].find((one) => matches(one.target, target));
      if (found === undefined) return;
      unmatched.delete(found);
      kept.set(index, found.delivery);
    });
  return namesOf(alerts).map((name, index) => {
    const target = alerts[index]!;
    const delivery = kept.get(index);
    delivery?.follow(target, clusters, now);
    return { name, target, delivery: delivery ?? new Delivery(target, clusters, now) };
  });
}

const targetState = singleton('alertTargets', () => {
  onStop('caches', targetState.drop);
  return { settings: null as ConsoleSettings | null, targets: [] as readonly ActiveTarget[] };
});

export function activeTargets(): readonly ActiveTarget[] {
  const { settings } = consoleHost();
  const state = targetState();
  if (state.settings !== settings) {
    state.targets = follow(state.targets, settings);
    state.settings = settings;
  }
  return state.targets;
}

/**
 * Whether the caller has a permission for one whole cluster of the target. For a target of all clusters, `viewed` must be
 * that cluster.
 */
export function hasTargetPermission(
  { clusters }: AlertTarget,
  permission: 'read' | 'members',
  viewed: string,
): boolean {
  const ids = clusters === null || clusters.length === 0 ? [viewed] : clusters;
  return ids.some((id) => currentPermissions(id).hasAll(permission));
}

export const seesTarget = (target: AlertTarget, viewed: string): boolean =>
  hasTargetPermission(target, 'read', viewed) || hasTargetPermission(target, 'members', viewed);
