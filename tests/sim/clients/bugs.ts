// Bugs that the client and the recipes had or could have. Each is a piece of source text and its replacement in the
// bundle.
import { readFileSync } from 'node:fs';
import type { Plugin } from 'esbuild';

export type Change = { readonly file: string; readonly from: string; readonly to: string };

/** Each name completes "a client that …"; `story` is one that shows it. */
export const bugs: Record<string, Change & { readonly story: string; readonly also?: Change }> = {
  'takes a lock after its znode was removed': {
    story: 'lock',
    file: 'lib/recipes/lock.ts',
    from: 'if (!children.includes(name)) return false;',
    to: '',
  },
  'claims the znode of an earlier session': {
    story: 'lock',
    file: 'lib/recipes/place.ts',
    from: 'if (isOwn(place)) return place;',
    to: 'return { ...place, guard: new SessionGuard(client) };',
    // Otherwise a holder would notice in time that its znode is deleted with the earlier session.
    also: {
      file: 'lib/recipes/held.ts',
      from: 'guard.lose(`${path} was removed`)',
      to: 'void guard',
    },
  },
  'sends a write in the session after the one it was made in': {
    story: 'lock',
    file: 'lib/client/session-client.ts',
    from: 'asked.op.write && sessionNumber !== this.connectionManager.sessionNumber',
    to: 'sessionNumber < 0',
  },
  'leaves the znode of a caller who gave up': {
    story: 'lock',
    file: 'lib/recipes/sequence.ts',
    from: 'removeLater(client, parent, prefix, creating);',
    to: '',
  },
  'does not repeat a read that got no answer': {
    story: 'barrier',
    file: 'lib/client/faults.ts',
    from: "  'timeout',\n  'busy',",
    to: "  'busy',",
  },
  'waits for an event without a look after a new connection': {
    story: 'semaphore',
    file: 'lib/recipes/wait-for.ts',
    from: "client.subscriptions.on('attached', () => resolve()),",
    to: '',
  },
  'counts the end of its session from the disconnect': {
    story: 'election',
    file: 'lib/client/lease.ts',
    from: 'this.timeoutMs - elapsedMs(this.provenAt)',
    to: 'this.timeoutMs * 1.6 - elapsedMs(this.provenAt)',
  },
  'is certain of its lock after it was frozen': {
    story: 'lock',
    file: 'lib/recipes/session-guard.ts',
    from: 'this.hasEnded ? 0 : Math.max(0, this.client.certainForMs - this.marginMs)',
    to: 'this.hasEnded ? 0 : 1_000',
  },
  'queues although the sequence numbers are exhausted': {
    story: 'lock',
    file: 'lib/recipes/place.ts',
    from: '=> hasOrder(counterOf(name))',
    to: '=> name !== ""',
  },
  'relies on its session while it closes it': {
    story: 'closing',
    file: 'lib/client/connection.ts',
    from: "this.lease.end();\n      this.setStatus({ state: 'closed', nextAttemptAt: null });",
    to: '',
  },
  'finishes an item that it gave back': {
    story: 'queue',
    file: 'lib/recipes/claim.ts',
    from: 'while (!guard.isOver) {',
    to: 'while (!guard.lost.aborted) {',
    also: { file: 'lib/recipes/claim.ts', from: 'if (this.outcome === null) {', to: '{' },
  },
  'waits for a partner of a barrier that has left and come again': {
    story: 'barrier',
    file: 'lib/recipes/barrier.ts',
    from: '(await czxidOf(client, path, owner)) === czxid ? undefined : true',
    to: '(await czxidOf(client, path, owner)) === null ? true : undefined',
  },
  'hears of an event before the answer that came ahead of it': {
    story: 'memory',
    file: 'lib/client/inbox.ts',
    from: 'this.hasAnswered && this.isEvent(frame)',
    to: 'this.hasAnswered && this.isEvent(frame) && this.frames.size < 0',
  },
  'lets an error of a listener through': {
    story: 'group',
    file: 'lib/client/listeners.ts',
    from: '  } catch (error) {\n    report(error);\n  }',
    to: '  } catch (error) {\n    throw error;\n  }',
  },
  'does not stand for election again after its session was lost': {
    story: 'election',
    file: 'lib/recipes/leader-election.ts',
    from: 'if (error instanceof SessionLost) continue;',
    to: 'if (error instanceof SessionLost) return;',
  },
  'leaves watches behind': {
    story: 'queue',
    file: 'lib/recipes/wait-for.ts',
    from: 'void client.releaseWatches(owner, watched);',
    to: '',
  },
  'does not make the znode of a member again': {
    story: 'group',
    file: 'lib/recipes/membership.ts',
    from: 'membership.keep((error) => callSafely(onFault, [error], client.report));',
    to: 'void callSafely;',
  },
  'takes so long to come back after an outage that its session ends': {
    story: 'group',
    file: 'lib/client/rounds.ts',
    from: 'Math.min(backoffMaxMs, sessionTimeoutMs / 4)',
    to: 'backoffMaxMs',
  },
};

/** An esbuild plugin that puts one in. */
export function withBug(name: string): Plugin {
  const bug = bugs[name];
  if (bug === undefined) throw new Error(`"${name}" is none of:\n${Object.keys(bugs).join('\n')}`);
  return {
    name: 'bug',
    setup(build) {
      const changes = [bug, bug.also ?? []].flat();
      for (const file of new Set(changes.map((change) => change.file)))
        build.onLoad({ filter: new RegExp(`/${file.replaceAll('.', '\\.')}$`) }, ({ path }) => {
          let contents = readFileSync(path, 'utf8');
          for (const { from, to } of changes.filter((change) => change.file === file)) {
            const parts = contents.split(from);
            if (parts.length !== 2) throw new Error(`${file} has this ${parts.length - 1} times: ${from}`);
            contents = parts.join(to);
          }
          return { contents, loader: 'ts' };
        });
    },
  };
}
