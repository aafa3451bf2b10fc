import 'server-only';
import type { SettingState } from '@/lib/api/quotas';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterReading } from '@/lib/services/core/probes/caches/shared-reading';
import { fromAdmin } from './members-reading';
import { fileFromJson, propertiesFromJson } from './member-facts';

/**
 * Checks whether members were started with a zoo.cfg setting. Only AdminServer reports this: `initial_configuration` is
 * the file, and `system_properties` has each key that Apache's parser does not know, prefixed with `zookeeper.`.
 */

type Lines = ReadonlyMap<string, string>;

async function readLines(cluster: ClusterSettings): Promise<readonly Lines[]> {
  return Promise.all(
    cluster.members.map(async (member) => {
      const [file, properties] = await Promise.all([
        fromAdmin(cluster, member, 'initial_configuration', fileFromJson),
        fromAdmin(cluster, member, 'system_properties', propertiesFromJson),
      ]);
      return new Map([...file, ...properties]);
    }),
  );
}

/** Returns `on` if all members have it, `off` if one is known not to, and otherwise `unknown`. */
export async function settingInForce(cluster: ClusterSettings, key: string): Promise<SettingState> {
  const members = await clusterReading('lines', cluster, () => readLines(cluster)).fresh(clock.now());
  const states = members.map((lines) =>
    lines.size === 0
      ? 'unknown'
      : (lines.get(`zookeeper.${key}`) ?? lines.get(key)) === 'true'
        ? 'on'
        : 'off',
  );
  if (states.includes('off')) return 'off';
  return states.includes('unknown') ? 'unknown' : 'on';
}

/** The setting changes only with a restart, and checks ask for it in every round. */
const skipAclEveryMs = 600_000;

/** Returns whether a member was started with `skipACL=yes`, or null if that is unknown. */
export async function skipsAcls(cluster: ClusterSettings): Promise<boolean | null> {
  const reading = clusterReading('skipAcl', cluster, () => readLines(cluster), skipAclEveryMs);
  const members = await reading.fresh(clock.now());
  if (members.some((lines) => lines.get('zookeeper.skipACL') === 'yes')) return true;
  // The file alone does not show a setting on the command line.
  const hasProperties = (lines: Lines): boolean => lines.keys().some((key) => key.startsWith('zookeeper.'));
  return members.every(hasProperties) ? false : null;
}
