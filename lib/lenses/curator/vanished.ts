import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type Memory } from '../lens';
import { shorten } from '../phrases';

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

const noInstance = say('has no registered instance', '没有已注册的实例');

/** An empty service and a vanished one have the same kind, because one becomes the other. */
function unservedFinding(root: string, name: string, isVanished: boolean): Finding {
  const path = joinPath(root, name);
  const shown = shorten(name, 200);
  return {
    kind: `empty ${name}`,
    subject: { name, isApplication: true, paths: [path] },
    disclosure: { verdict: noInstance, isWhole: true },
    isDown: true,
    tone: 'warn',
    is: say(
      `${shown} ${noInstance.en}. Clients cannot find it`,
      `${shown} ${noInstance.zh}。客户端无法发现此服务`,
    ),
    next: isVanished
      ? say(
          'Its znode disappeared with the last instance. Start the service. If it is no longer used, this warning ends after a day.',
          '它在 ZooKeeper 中的节点已随最后一个实例消失。请启动服务；如果服务已不再使用，此警告会在一天后消失。',
        )
      : say(
          'Start the service, or delete its znode if it is no longer used.',
          '请启动服务；如果服务已不再使用，请删除它在 ZooKeeper 中的节点。',
        ),
    since: null,
    command: null,
    path: isVanished ? root : path,
    from: [path],
    isBrief: true,
  };
}

export const unservedFindings = (
  root: string,
  empty: readonly string[],
  vanished: readonly string[],
): Finding[] => [
  ...empty.map((name) => unservedFinding(root, name, false)),
  ...vanished.map((name) => unservedFinding(root, name, true)),
];
