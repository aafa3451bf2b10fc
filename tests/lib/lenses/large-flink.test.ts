import { expect, test } from 'vitest';
import { held, merged, times } from '../../support/lens-trees/generated/parts';
import { factsOf, minutesAgo, onlySeen, sentences, type Tree } from '../../support/lens-tree';

const root = '/flink/a';
const idOf = (index: number): string => String(index).padStart(32, '0');
const jobOf = (index: number, checkpointAt: number): Tree => ({
  [`${root}/jobgraphs/${idOf(index)}`]: null,
  [`${root}/jobs/${idOf(index)}/checkpoints/1`]: null,
  [`${root}/jobs/${idOf(index)}/checkpoint_id_counter`]: { at: checkpointAt },
});

test('a recent checkpoint of the last of 1,500 jobs shows that the cluster is not abandoned', async () => {
  const seen = await onlySeen(
    merged(times(1_500).map((index) => jobOf(index, minutesAgo(index < 1_499 ? 5_000 : 5)))),
  );
  expect(sentences(seen)).toEqual(['No JobManager is running, and 1,500 jobs are waiting']);
});

test('does not advise deleting a cluster whose newest checkpoint may be hidden', async () => {
  const hidden = { [`${root}/jobs/${idOf(1)}/checkpoint_id_counter`]: { isHidden: true } };
  const seen = await onlySeen(merged([jobOf(0, minutesAgo(5_000)), jobOf(1, minutesAgo(5)), hidden]));
  expect(sentences(seen)[0]).toBe('No JobManager is running, and 2 jobs are waiting');
});

test('a masked address does not look unpublished, and leaves the finding about another', async () => {
  const seen = await onlySeen({
    ...jobOf(0, minutesAgo(5)),
    [`${root}/leader/latch/latch-0000000000`]: held(null),
    [`${root}/leader/dispatcher/connection_info`]: { ...held(null), isMasked: true },
    [`${root}/leader/rest_server`]: null,
  });
  expect(sentences(seen)[0]).toBe('The leading JobManager has published no address for rest_server');
  expect(factsOf(seen)).toEqual({ jobManagers: '1', jobs: '1' });
});
