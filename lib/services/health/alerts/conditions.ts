import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { problemPage } from '@/lib/api/problem-page';
import { consoleHost, processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { problemsOf } from '../diagnosis/diagnosis';
import type { Condition } from './rounds';
import { nextStepOf, sentenceOf } from './sentences';

/** Additional sources of alerts, by name. Each returns its conditions for a cluster. */
export const moreConditions = () =>
  processSingleton('moreConditions', () => new Map<string, (cluster: ClusterSettings) => Condition[]>());

export function linkTo(page: string): Pick<Condition, 'link'> {
  const { publicUrl } = consoleHost().settings.access;
  return publicUrl === null ? {} : { link: `${publicUrl}${page}` };
}

export function allConditions(cluster: ClusterSettings): Condition[] {
  return [...conditionsOf(cluster), ...[...moreConditions().values()].flatMap((of) => of(cluster))];
}

export function conditionsOf(cluster: ClusterSettings, viewer?: Viewer): Condition[] {
  return problemsOf(cluster, viewer).map((problem) => ({
    cluster: cluster.id,
    kind: problem.kind,
    tone: problem.tone,
    member: problem.member,
    ...(problem.check !== undefined && { check: problem.check }),
    since: problem.since,
    text: `${sentenceOf(problem)}. ${nextStepOf(problem)}`,
    ...linkTo(problemPage(cluster.id, problem)),
  }));
}
