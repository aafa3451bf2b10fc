import { matchServer, memberNamed, type RunbookLine } from '@/lib/shell/runbook';
import { TerminalRefusal, type TerminalContext } from './context';
import { isOfferedWord } from './help';

/** A pasted line may name the cluster that it was written for. It never runs on another one unnoticed. */

/** Returns the words to run. `confirmed` has the servers of prompts that the user has accepted for this text. */
export async function wordsForCluster(
  { cluster, ask }: TerminalContext,
  { words, server, prompted }: RunbookLine,
  confirmed: Set<string>,
): Promise<readonly string[]> {
  const valuesOf = (named: string) => ({
    server: named.slice(0, 300),
    cluster: cluster.label,
    own: cluster.members.join(',') + cluster.chroot,
    word: 'yes',
  });
  if (server !== undefined) {
    const member = memberNamed(cluster.members, server);
    // A four-letter word goes to one member, whatever the chroot.
    if (member !== undefined && isOfferedWord(words[0]) && words[1] === server) return [words[0], member];
    const { hasMembers, hasChroot } = matchServer(cluster, server);
    if (!hasMembers || !hasChroot)
      throw new TerminalRefusal({ note: 'otherCluster', values: valuesOf(server) });
  }
  if (prompted === undefined || confirmed.has(prompted)) return words;
  // A prompt only records where somebody once ran the line.
  const { hasMembers, hasChroot, isLocal } = matchServer(cluster, prompted);
  if (hasChroot && (hasMembers || isLocal)) return words;
  if ((await ask({ note: 'askOtherCluster', values: valuesOf(prompted) })).trim() !== 'yes')
    throw new TerminalRefusal({ note: 'declined' });
  confirmed.add(prompted);
  return words;
}
