import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type Memory } from '../lens';
import { listSome } from '../phrases';

/** A service's znode is a container, so ZooKeeper deletes it after its last instance. The lens has to remember it. */

/** A service whose znode has disappeared is reported for this long, or until the console restarts. */
const rememberedMs = 86_400_000;
/** Members delete empty containers every minute. A znode that stayed empty for longer was deleted on purpose. */
const containerMs = 300_000;

/** `served` services have an instance, `listed` ones have a znode, and nothing is known of `unread` ones. */
export function remember(
  before: Memory,
  served: ReadonlySet<string>,
  listed: ReadonlySet<string>,
  unread: ReadonlySet<string>,
  now: number,
): Memory {
  const memory = new Map([...served].map((name) => [name, { seenAt: now, emptyAt: null as number | null }]));
  for (const [name, { seenAt, emptyAt }] of before) {
    if (served.has(name)) continue;
    if (unread.has(name)) memory.set(name, { seenAt, emptyAt });
    else if (listed.has(name)) memory.set(name, { seenAt, emptyAt: now });
    else if (now - seenAt < rememberedMs && (emptyAt ?? seenAt) - seenAt < containerMs)
      memory.set(name, { seenAt, emptyAt });
  }
  return memory;
}

/** The same kind as for an empty service, which this one may have been a round earlier. */
export function unservedFindings(
  root: string,
  empty: readonly string[],
  vanished: readonly string[],
): Finding[] {
  if (empty.length + vanished.length === 0) return [];
  const names = listSome([...empty, ...vanished].sort());
  const gone = listSome(vanished);
  return [
    {
      kind: 'empty',
      tone: 'warn',
      is: say(`No instance of ${names.en} is registered`, `${names.zh} 没有已注册的实例`),
      next:
        vanished.length === 0
          ? say(
              'Clients cannot find a server. Start the service, or delete its znode if it is no longer used.',
              '客户端找不到可用实例。请启动服务；如果服务已不再使用，请删除它在 ZooKeeper 中的节点。',
            )
          : say(
              `Clients cannot find a server. The znode of ${gone.en} disappeared with the last instance. Start the service. If it is no longer used, this warning ends after a day.`,
              `客户端找不到可用实例。${gone.zh} 在 ZooKeeper 中的节点已随最后一个实例消失。请启动服务；如果服务已不再使用，此警告会在一天后消失。`,
            ),
      since: null,
      command: null,
      path: empty[0] === undefined ? root : joinPath(root, empty[0]),
      from: [...empty, ...vanished].map((name) => joinPath(root, name)),
      isBrief: true,
    },
  ];
}
