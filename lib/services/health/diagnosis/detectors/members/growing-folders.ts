import type { ProblemDetector } from '../../facts/facts';

/**
 * Reports data folders that only grow. Members usually share the cause, so the fastest one represents all. The problem
 * has no `member`, so that its alert and its silence last while the members are purged one by one. Pure.
 */
export const growingFolderProblems: ProblemDetector<'growingFolders'> = ({ folders }) => {
  const [worst, ...others] = [...folders].sort(
    (left, right) =>
      Number(right.needsAction) - Number(left.needsAction) || right.bytesPerDay - left.bytesPerDay,
  );
  if (worst === undefined) return [];
  return [
    {
      kind: 'growingFolders',
      tone: worst.needsAction ? 'warn' : 'note',
      member: null,
      since: worst.since,
      value: worst.bytes,
      against: worst.bytesPerDay,
      isCertain: true,
      words: {
        fastest: worst.member,
        rest: others.map(({ member }) => member).join(', ') || 'no',
        folder: worst.folder,
        line: 'autopurge.purgeInterval=1\nautopurge.snapRetainCount=3',
        command: 'zkCleanup.sh -n 3',
      },
    },
  ];
};
