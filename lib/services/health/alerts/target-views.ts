import 'server-only';
import type { AlertTargetView, AlertTestResponse } from '@/lib/api/alerts';
import { ApiError } from '@/lib/api/errors';
import { targetsPage } from '@/lib/api/problem-page';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { currentActor } from '@/lib/services/core/access/actor';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import type { Delivery } from './delivery';
import { linkTo } from './links';
import { noCluster, type Condition } from './notices';
import { urlsOf } from './sent-alerts';
import { activeTargets, hasTargetPermission, seesTarget, type ActiveTarget } from './targets';

/** Shows the alert targets to users, and lets them send a test alert. */

/** A test may page somebody, and Slack limits the rate of its webhooks. */
const testEveryMs = 10_000;
const testedAt = singleton('alertTests', () => new WeakMap<Delivery, number>());

/** The path and the query of a URL are never shown, because they are the secret of most webhooks. */
function addressesOf(target: AlertTarget): string[] {
  if (target.type === 'email') return [...target.to];
  return target.hasSecretUrl === true ? [] : urlsOf(target).map((url) => new URL(url).host);
}

function viewOf({ name, target, delivery }: ActiveTarget, cluster: string): AlertTargetView {
  const mayTest = hasTargetPermission(target, 'members', cluster);
  return {
    name,
    type: target.type,
    addresses: mayTest ? addressesOf(target) : [],
    least: target.least,
    paths: target.paths ? [...target.paths] : null,
    applications: target.applications ? [...target.applications] : null,
    coversCluster: delivery.covers(cluster),
    ...delivery.results.view(),
    mayTest,
  };
}

export const visibleTargets = (cluster: string): AlertTargetView[] =>
  activeTargets().flatMap((one) => (seesTarget(one.target, cluster) ? viewOf(one, cluster) : []));

export async function sendTestAlert({ id }: ClusterSettings, name: string): Promise<AlertTestResponse> {
  const active = activeTargets().find((one) => one.name === name && seesTarget(one.target, id));
  if (active === undefined)
    throw new ApiError('UNKNOWN_TARGET', `No alert target is named "${name.slice(0, 100)}".`);
  const { target, delivery } = active;
  if (!hasTargetPermission(target, 'members', id))
    throw new ApiError('FORBIDDEN', `You don't have the "members" permission for a cluster of this target.`, {
      right: 'members',
    });
  const now = clock.now();
  const waitMs = testEveryMs - Math.abs(now - (testedAt().get(delivery) ?? -Infinity));
  if (waitMs > 0)
    throw new ApiError(
      'TOO_MANY',
      `The target ${name} accepts one test alert every ${testEveryMs / 1000} s. Try again in ${Math.ceil(waitMs / 1000)} s.`,
    );
  testedAt().set(delivery, now);
  const by = currentActor().name;
  const condition: Condition = {
    cluster: delivery.covers(id) ? id : noCluster,
    kind: 'test',
    member: null,
    since: now,
    // The lowest severity of the target, so that the test takes the route of its real alerts.
    tone: target.least,
    text: `This is a test alert from Zoodeck${by === null ? '' : `, sent by ${by}`}. No action is needed.`,
    ...linkTo(targetsPage(id)),
  };
  const failure = await delivery.test(condition, now);
  const result = failure === null ? 'done' : 'failed';
  recordAuditEvent({
    act: 'testAlert',
    result,
    cluster: id,
    details: { name, ...(failure && { code: failure.code }) },
  });
  return { failure, target: viewOf(active, id) };
}
