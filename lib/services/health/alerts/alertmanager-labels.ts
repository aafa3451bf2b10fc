import { silenceSubject } from '@/lib/api/problem-kinds';
import { hideSecretsInData } from '@/lib/base/secrets/hide';
import { isSystem } from '@/lib/api/applications/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { noCluster, type Condition } from './notices';
import type { ClusterSilence } from './silences';
import { withoutSecrets } from './without-secrets';

/**
 * Alertmanager identifies an alert by its labels. They contain no figure and no time, and for a cluster nothing about
 * this console, so that the alerts of two consoles become one. Pure.
 */

export type Labels = Readonly<Record<string, string>>;
export type ClusterNames = Pick<ClusterSettings, 'label' | 'labels'>;

export interface PostableAlert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly since: number;
  readonly generatorURL: string | undefined;
}

const ownLabels = new Set([
  'alertname',
  'cluster',
  'kind',
  'member',
  'check',
  'target',
  'severity',
  'console',
]);

/** Alertmanager accepts only ASCII letters, digits and `_` in a name, and no digit at its start. */
function labelName(name: string): string {
  const plain = name
    .replace(/[./-]/g, '_')
    .replace(/\W/gu, (letter) => `u${letter.codePointAt(0)!.toString(16)}`);
  return ownLabels.has(plain) || /^\d/.test(plain) ? `cluster_${plain}` : plain;
}

export function alertName({ cluster, kind }: Pick<Condition, 'cluster' | 'kind'>): string {
  const name = kind.replace(/-.*/, '').replace(/^./, (letter) => letter.toUpperCase());
  return `${cluster === noCluster ? 'Zoodeck' : 'ZooKeeper'}${name}`;
}

/**
 * `console` names this console. If the severity or the cluster's labels change, the old alert is resolved and a new one
 * fires.
 */
export function postableAlert(condition: Condition, names: ClusterNames, console: string): PostableAlert {
  const { cluster, kind, member, check, target, tone, since, text, link } = withoutSecrets(condition);
  // Sorted, so that the same label wins on every console if two names become equal.
  const given = Object.entries(names.labels).sort(([one], [other]) => (one < other ? -1 : 1));
  const all = {
    ...Object.fromEntries(given.map(([name, value]) => [labelName(name), value])),
    alertname: alertName(condition),
    ...(cluster === noCluster ? { console } : { cluster }),
    kind,
    member,
    check,
    target,
    severity: tone === 'danger' ? 'critical' : 'warning',
  };
  const labels = Object.entries(all).filter((pair): pair is [string, string] => Boolean(pair[1]));
  const summary = `${names.label}: ${text.split(/\. (?=\P{Ll})/u)[0]}`;
  return {
    labels: Object.fromEntries(labels),
    annotations: { summary, description: text, ...(link !== undefined && { link }) },
    since,
    generatorURL: link,
  };
}

/** Returns the labels of the alerts that a silence covers. An empty value matches an absent label. */
export function silencedLabels({ cluster, kind, member, target }: ClusterSilence, console: string): Labels {
  // No alert of a system has a member, so this matches all its subjects.
  const subject = member === null && isSystem(kind) ? 'member' : silenceSubject(kind);
  const labels = { kind, [subject]: member ?? '', ...(target !== undefined && { target }) };
  return { ...(cluster === noCluster ? { console } : { cluster }), ...hideSecretsInData(labels) };
}

export const fingerprintOf = (labels: Labels): string =>
  JSON.stringify(Object.entries(labels).sort(([one], [other]) => (one < other ? -1 : 1)));
