import 'server-only';
import { z } from 'zod';
import { searchLengthMax } from '@/lib/api/change-limits';
import { changesQuery, changesResponse } from '@/lib/api/changes';
import { hexId, type AclEntry } from '@/lib/api/common';
import { comparisonRequest } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { searchFields } from '@/lib/api/searches';
import { readChildren } from '@/lib/services/tree/browse/children';
import { readNode } from '@/lib/services/tree/browse/node';
import { readStats } from '@/lib/services/tree/browse/stats';
import { listAllChanges } from '@/lib/services/history/changes/all-changes';
import { ChangeSearch } from '@/lib/services/history/changes/change-search';
import { readComparison, startComparison, stopComparison } from '@/lib/services/bulk/compare/comparisons';
import { listDifferences } from '@/lib/services/bulk/compare/difference';
import { parsed } from '@/lib/services/http';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { readSearch, startSearch, stopSearch } from '@/lib/services/tree/search/searches';
import { textLengthMax, valueLengthMax } from './answer';
import { shownValue } from './secrets';
import { clusterTool, awaitToolWork, limitInput, pathInput, waitSecondsMax, type Tool } from './tool';
import { usageAnswer } from './usage-answer';

const offsetInput = z.int().min(0).default(0);

const tree = clusterTool(
  {
    description: 'Lists the children of a znode, a page at a time, with their sizes and numbers of children.',
    input: {
      path: pathInput.default('/'),
      filter: z.string().max(1_000).default('').describe('Only names that contain this'),
      offset: offsetInput,
      limit: limitInput,
      usage: z.boolean().default(false).describe('Instead, measure the whole subtree to find what fills it'),
    },
    permission: 'read',
    purpose: 'browse',
  },
  async (cluster, { usage, ...page }, call) => {
    if (usage) return usageAnswer(cluster, page.path, page.limit, call);
    const { path, names, total, matching, offset } = await readChildren(cluster, {
      ...page,
      hidesSecrets: true,
    });
    const children = (await readStats(cluster, path, names)).children.map(({ name, stat, fault }) => ({
      name,
      ...(stat && { children: stat.numChildren, bytes: stat.dataLength, modifiedAt: stat.mtime }),
      ...(stat && stat.ephemeralOwner !== '0x0' && { ephemeralOwner: stat.ephemeralOwner }),
      ...(fault && { fault: fault.code }),
    }));
    const end = offset + names.length;
    return {
      data: { path, total, matching, children },
      next: end < matching ? `Pass offset ${end} for more.` : undefined,
    };
  },
);

const omissions = {
  masked: 'The value is masked. Only a person can reveal it, in the console.',
  noAuth: 'The ACL of this znode hides its value from the console.',
  tooLarge: 'The value is too large for this tool. Ask the person to open it in the console.',
} as const;

/** A password can be guessed from its digest. */
const withoutDigest = (entry: AclEntry): AclEntry =>
  entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:[^]*/, ':x') } : entry;

const read = clusterTool(
  {
    description:
      'Returns the value, Stat and ACL of a znode. Compressed and binary values are decoded where their format is known. Secrets such as passwords are replaced with "…", in all tools.',
    input: {
      path: pathInput,
      offset: offsetInput.describe('First character of the value'),
      length: z.int().min(1).max(valueLengthMax).default(textLengthMax),
    },
    permission: 'read',
    purpose: 'browse',
  },
  async (cluster, { path, offset, length }) => {
    const node = await readNode(cluster, { path, full: false, sync: false, reveal: false });
    if ('isWay' in node)
      return { data: { path }, next: 'You may read only znodes below this one. Call "tree".' };
    const { stat, data, dataOmitted: omitted } = node;
    const facts = { path, stat, acl: node.acl?.map(withoutDigest) ?? null };
    if (omitted !== null) return { data: { ...facts, value: { omitted } }, next: omissions[omitted] };
    if (data === null) return { data: { ...facts, value: null } };
    const { text, readAs, hasHiddenSecrets, advice } = await shownValue(cluster, path, data);
    const end = offset + length;
    return {
      data: {
        ...facts,
        value: { readAs, characters: text.length, hasHiddenSecrets, untrustedText: text.slice(offset, end) },
      },
      next: end < text.length ? `The value was cut. Pass offset ${end} for more.` : advice,
    };
  },
);

const search = clusterTool(
  {
    description:
      'Finds znodes below a path whose name, path or value contains a text. It reads the whole subtree, so choose a deep path.',
    input: {
      text: z.string().min(1).max(1_000),
      path: pathInput.default('/'),
      places: z.array(z.enum(searchFields)).min(1).max(3).default(['name', 'value']),
      limit: limitInput,
    },
    permission: 'read',
    purpose: 'search',
  },
  async (cluster, { path, text, places, limit }, call) => {
    const { id } = await startSearch(cluster, path, { text, places, matchCase: false, hidesSecrets: true });
    const view = await awaitToolWork(
      call,
      () => readSearch(cluster, id),
      () => stopSearch(cluster, id),
    );
    const results = view.results
      .slice(0, limit)
      .map(({ excerpt, ...found }) => ({ ...found, untrustedText: excerpt }));
    const isComplete = view.state === 'done' && !view.full && view.results.length <= limit;
    return {
      data: {
        read: view.read,
        unreadable: view.unreadable,
        undecoded:
          view.undecoded > 0 ? { count: view.undecoded, path: view.skipped.undecoded[0] } : undefined,
        found: view.results.length,
        isComplete,
        source: view.source,
        zxid: currentPermissions(cluster.id).hasAll('read') ? view.zxid : null,
        results,
      },
      next: isComplete ? undefined : 'There may be more. Search a deeper path or a longer text.',
    };
  },
);

const notRecorded =
  'Not recorded: other clients may have changed these znodes. Their Stat has the time of the last change.';

const changes = clusterTool(
  {
    description:
      'Lists who changed what at and below a path, when and why, the newest first. Changes by clients other than the console appear only while the cluster has a recorder.',
    input: {
      path: pathInput.default('/'),
      text: z
        .string()
        .min(1)
        .max(searchLengthMax)
        .optional()
        .describe('A part of a path, an old or new value, an author or a reason'),
      since: z.iso.datetime({ offset: true }).optional(),
      session: hexId.optional(),
      before: z.int().positive().optional().describe('For the next page'),
      limit: limitInput,
    },
    permission: 'read',
    purpose: 'browse',
  },
  async (cluster, { since, text, ...filter }) => {
    const from = since === undefined ? undefined : Date.parse(since);
    const query = parsed(changesQuery, { ...filter, from, by: 'all', below: '1' }, 'filter');
    const search = ChangeSearch.of(cluster, text, () => '', { hidesSecrets: true });
    const page = changesResponse.parse(await listAllChanges(cluster, query, search));
    const rows = page.changes.map((row) =>
      Object.fromEntries(Object.entries(row).filter(([, value]) => value !== null)),
    );
    return {
      data: {
        changes: rows,
        ...(page.certainty?.level === 'approximate' && { certainty: page.certainty }),
        recordedPeriod: page.recordedPeriod ?? undefined,
      },
      next: page.more
        ? `Pass before ${page.next ?? page.changes.at(-1)?.id} for older ones.`
        : page.recordedPeriod === null
          ? notRecorded
          : undefined,
    };
  },
);

const compare = clusterTool(
  {
    description:
      'Lists the znodes that differ between a subtree (left) and another one (right), also of another cluster. Ephemerals do not count, and ACLs are only counted.',
    input: {
      path: pathInput,
      otherCluster: z.string().max(100).optional().describe('The same cluster if left out'),
      otherPath: pathInput.optional().describe('The same path if left out'),
      limit: limitInput,
    },
    permission: 'read',
    purpose: 'search',
  },
  async (cluster, { path, otherCluster = cluster.id, otherPath = path, limit }, call) => {
    const left = { kind: 'tree', cluster: cluster.id, path };
    const right = { kind: 'tree', cluster: otherCluster, path: otherPath };
    const { id } = await startComparison(cluster, parsed(comparisonRequest, { left, right }, 'comparison'));
    const view = await awaitToolWork(
      call,
      () => readComparison(cluster, id),
      () => stopComparison(cluster, id),
    );
    const { counts } = view;
    const missing = (['left', 'right'] as const).find((name) => view[name].isMissing);
    if (counts === null)
      throw new ApiError('TIMEOUT', `The comparison took more than ${waitSecondsMax} s and was stopped.`);
    const { differences, more } = await listDifferences(cluster, id, { after: 0, limit });
    return {
      data: {
        counts,
        ...(missing && { missing }),
        differences: differences.map(({ seq: _, ...row }) => row),
      },
      next: more ? 'More znodes differ. Compare deeper paths.' : undefined,
    };
  },
);

export const treeTools: Readonly<Record<string, Tool>> = { tree, read, search, changes, compare };
