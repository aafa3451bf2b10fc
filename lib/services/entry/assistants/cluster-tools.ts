import 'server-only';
import { z } from 'zod';
import type { Problem } from '@/lib/api/problems';
import { criterionNames, type Criteria } from '@/lib/api/health-criteria';
import { overviewResponse } from '@/lib/api/overview';
import { toneForPrograms, verdictOf } from '@/lib/api/verdict';
import { overview as texts } from '@/lib/i18n/en/overview';
import {
  nextStepOf,
  quotingNoSecrets,
  sentenceOf,
  uncheckedSentenceOf,
} from '@/lib/services/health/alerts/sentences';
import { lensReportOf, listLenses } from '@/lib/services/health/lenses/views';
import { listClusters } from '@/lib/services/health/overview/clusters';
import { visibleOverview } from '@/lib/services/health/overview/seen-overview';
import { clusterTool, pathInput, type Tool } from './tool';

function explained(problem: Problem): object {
  const { kind, tone, member, since, isCertain } = problem;
  return {
    kind,
    tone,
    member,
    since,
    isCertain,
    what: sentenceOf(problem),
    unchecked: problem.unchecked && uncheckedSentenceOf(problem.unchecked),
    causeAndAdvice: nextStepOf(problem),
    evidence: problem.evidence?.map(({ text }) => text.en),
  };
}

const withReasons = (criteria: Criteria): object[] =>
  criterionNames.map((name) => ({
    name,
    state: criteria[name].state,
    because: texts.criteria.because[criteria[name].because],
  }));

const aboutVerdict =
  'A cluster is healthy only if the tone of its "verdict" is "good". The titles "unchecked" and "partly" mean that no fault was found, but some criteria or voters could not be verified.';

/** An assistant would otherwise take the figure with the plainest name for the current one. */
const aboutLatency =
  '"latency" is current: each figure has its source and period, "atLeast" marks a lower bound, null is unmeasured, and a sync is not a write. "latencyMs" covers the time since a member started, and hides a recent slowdown.';

const clusters: Tool = {
  description: `Lists the ZooKeeper clusters with their worst problem, the slowest member's latency and your permissions there. Start here. ${aboutVerdict} ${aboutLatency}`,
  input: z.strictObject({}),
  async run() {
    const all = listClusters().clusters.map(
      ({ id, label, production, readOnly, members, probes, health, grants }) => ({
        id,
        label,
        production,
        readOnly,
        members,
        probes,
        health: health && {
          ...health,
          problem: health.problem && sentenceOf(quotingNoSecrets(health.problem)),
          problems: undefined,
        },
        rights: grants ?? 'all',
      }),
    );
    return {
      data: { clusters: all },
      next: all.length === 0 ? 'Inform the person that this token has no role.' : undefined,
    };
  },
};

const health = clusterTool(
  {
    description: `Reports what is wrong with a cluster: since when, its cause and what to do. Also the criteria of health, the quorum, the current latency and recent events. ${aboutVerdict}`,
    input: {},
    permission: 'read',
    purpose: 'browse',
  },
  async (cluster) => {
    const overview = overviewResponse.parse(await visibleOverview(cluster));
    const { criteria, problems, notes, quorum, members, events, backups, refreshedAt } = overview;
    const verdict = verdictOf(overview);
    return {
      data: {
        verdict: { title: verdict.title, tone: toneForPrograms(verdict) },
        criteria: criteria && withReasons(criteria),
        problems: problems.map(quotingNoSecrets).map(explained),
        notes: notes.map(quotingNoSecrets).map(explained),
        members: members.map(({ name, role, up, presence, since, fault, latency }) => ({
          name,
          role,
          up,
          presence,
          since,
          fault,
          latency,
        })),
        quorum,
        backupProblems: backups,
        events: events.slice(0, 10),
        refreshedAt,
      },
    };
  },
);

const members = clusterTool(
  {
    description: `Lists the servers of a cluster with role, version, lag, latency, client connections, znodes and watches. ${aboutLatency}`,
    input: {},
    permission: 'read',
    purpose: 'browse',
  },
  async (cluster) => ({ data: { members: overviewResponse.parse(await visibleOverview(cluster)).members } }),
);

const lenses = clusterTool(
  {
    description:
      'Explains what systems such as Kafka, ClickHouse, HBase or Solr keep in the cluster, and what is wrong with them. With "path", returns the tables of the system at that root.',
    input: { path: pathInput.optional(), system: z.string().max(100).optional() },
    permission: 'read',
    purpose: 'browse',
  },
  async (cluster, { path, system }) => {
    if (path === undefined) return { data: await listLenses(cluster, 'en') };
    const report = await lensReportOf(cluster, { path, system }, 'en');
    const tables = report.tables.map(({ label, columns, rows, total, isPartial }) => ({
      label,
      columns,
      total,
      isPartial,
      rows: rows.map((cells) => cells.map(({ text, at }) => (at === undefined ? text : { text, at }))),
    }));
    return { data: { ...report, tables } };
  },
);

export const clusterTools: Readonly<Record<string, Tool>> = { clusters, health, members, lenses };
