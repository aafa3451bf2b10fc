import { describe, expect, test } from 'vitest';
import { ddlOf, logEntry, mutation, replicaOf, tableOf } from '../../support/lens-trees/clickhouse';
import { merged, times } from '../../support/lens-trees/generated/parts';
import {
  factsOf,
  findingOf,
  minutesAgo,
  onlySeen,
  seenIn,
  TreeLook,
  type Seen,
} from '../../support/lens-tree';

const root = '/clickhouse/tables/01/hits';
const queue = '/clickhouse/task_queue/ddl';
const padded = (number: number, length = 10): string => String(number).padStart(length, '0');
const kindsOf = ({ findings }: Seen): string[] => findings.map(({ kind }) => kind);

describe('at a large size', () => {
  test('finds the inactive replica in the last of 3,000 tables of one folder', async () => {
    const tables = times(3_000).map((index) => {
      const at = `/clickhouse/tables/01/t${padded(index, 4)}`;
      return tableOf(at, [replicaOf(at, 'r1', { isAway: index === 2_999 })]);
    });
    const seen = await seenIn(merged(tables));
    expect(seen).toHaveLength(3_000);
    expect(seen.flatMap(({ findings }) => findings)).toMatchObject([
      { kind: 'away r1', path: '/clickhouse/tables/01/t2999/replicas/r1' },
    ]);
  });

  test('checks all of 150 replicas', async () => {
    const replicas = times(150).map((index) =>
      replicaOf(root, `r${padded(index, 3)}`, { isAway: index === 149 }),
    );
    const seen = await onlySeen(tableOf(root, replicas));
    expect(kindsOf(seen)).toEqual(['away r149']);
    expect(factsOf(seen)['replicas']).toBe('149 of 150');
  });

  test('counts 1,200 pending mutations, and names the limit', async () => {
    const mutations = times(1_200).map((id) => ({ [`${root}/mutations/${padded(id)}`]: mutation('DELETE') }));
    const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1')], merged(mutations)));
    expect(factsOf(seen)['mutations']).toBe('1,200');
    expect(kindsOf(seen)).toEqual(expect.arrayContaining(['mutation 0000000000', 'unread limit']));
  });

  test('finds the oldest of 1,050 ON CLUSTER queries', async () => {
    const queries = times(1_050).map((id) =>
      ddlOf(
        queue,
        id,
        'DROP TABLE b ON CLUSTER c',
        { 'ch3:9000': id === 0 ? 'silent' : 'done' },
        minutesAgo(30),
      ),
    );
    const look = new TreeLook(merged(queries));
    const seen = await onlySeen(look);
    expect(seen.findings).toMatchObject([{ kind: 'host ch3:9000', path: `${queue}/query-0000000000` }]);
    expect(factsOf(seen)).toEqual({ queries: '1,050', waiting: '1' });
    expect(look.followed).toEqual([queue]);
  });

  test('has no note about long lists that it does not need', async () => {
    const long = {
      [`${root}/block_numbers`]: { more: 1_500 },
      [`${root}/replicas/r1/parts`]: { more: 5_000 },
      [`${root}/replicas/r2/queue`]: { more: 5_000 },
    };
    const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1'), replicaOf(root, 'r2')], long));
    expect(kindsOf(seen)).toEqual(['queue r2']);
  });

  test('says when a list of parts is too long to search for a missing part', async () => {
    const task = { 'queue-0000000001': { data: logEntry('get\nall_7_7_0'), at: minutesAgo(30) } };
    const long = { [`${root}/replicas/r1/parts`]: { more: 5_000 } };
    const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1', { queue: task })], long));
    expect(kindsOf(seen)).toEqual(['fetch r1', 'unread limit']);
    expect(seen.findings[0]!.next.en).not.toContain('No replica has');
  });
});

describe('with an unread znode', () => {
  test('does not take a hidden replica for an inactive one', async () => {
    const hidden = { [`${root}/replicas/r1/is_active`]: { owner: 1n, isHidden: true } };
    const replicas = [replicaOf(root, 'r1'), replicaOf(root, 'r2', { isAway: true })];
    const seen = await onlySeen(tableOf(root, replicas, hidden));
    expect(kindsOf(seen)).toEqual(['away r2', 'unread acl']);
    expect(findingOf(seen, 'away r2')).toMatchObject({ tone: 'warn', command: null });
    expect(factsOf(seen)).not.toHaveProperty('replicas');
    expect(seen.warnings.find(({ at }) => at === `${root}/**`)?.tone).toBe('danger');
  });

  test('keeps findings and exact counts when the metadata and a host are masked', async () => {
    const masked = {
      [`${root}/metadata`]: { isMasked: true },
      [`${root}/replicas/r1/host`]: { isMasked: true },
    };
    const seen = await onlySeen(
      tableOf(root, [replicaOf(root, 'r1', { isLost: true }), replicaOf(root, 'r2')], masked),
    );
    expect(kindsOf(seen)).toEqual(['lost r1', 'unread mask']);
    expect(seen.facts.filter(({ isPartial }) => isPartial).map(({ name }) => name)).toEqual(['table']);
  });

  test('reports a waiting query next to a masked one', async () => {
    const queries = times(2).map((id) =>
      ddlOf(queue, id, 'DROP TABLE b', { 'ch3:9000': 'silent' }, minutesAgo(30)),
    );
    const seen = await onlySeen({ ...merged(queries), [`${queue}/query-0000000000`]: { isMasked: true } });
    expect(seen.findings).toMatchObject([{ path: `${queue}/query-0000000001` }, { kind: 'unread mask' }]);
  });
});
