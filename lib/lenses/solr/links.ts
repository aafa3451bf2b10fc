import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { readEach } from '../lists';
import { listSome, shorten } from '../phrases';
import { namedSubject } from '../subjects';
import { ifRead } from '../unread';
import { fieldsIn, fieldsOf, textOf } from '../values';
import type { Collection, Collections } from './collections';
import { collectionSubject } from './subjects';

/** Whether a request finds its way: from an alias to a collection, to its state, and to the shard for a document. */

const common = { since: null, command: null, isBrief: true } as const;

async function aliasFindings(reader: LensReader, root: string): Promise<Finding[]> {
  const parent = joinPath(root, 'collections');
  const names = await reader.withoutRole().children(parent);
  const path = joinPath(root, 'aliases.json');
  const [znode = null] = await reader.znodes([path]);
  const aliases = fieldsOf((await fieldsIn(reader, znode))['collection']) ?? {};
  const known = new Set([...names, ...Object.keys(aliases), '']);
  return Object.entries(aliases).flatMap(([alias, targets]): Finding[] => {
    const missing = (textOf(targets) ?? '').split(',').filter((name) => !known.has(name.trim()));
    if (missing.length === 0) return [];
    const shown = listSome(missing);
    return [
      {
        kind: `alias ${alias}`,
        subject: namedSubject('alias', alias),
        tone: 'warn',
        is: say(
          `The alias ${shorten(alias)} points to a collection that does not exist: ${shown.en}`,
          `别名 ${shorten(alias)} 指向的 Collection 不存在：${shown.zh}`,
        ),
        next: say(
          'Requests to the alias fail. Create the collection, or change the alias.',
          '访问此别名的请求会失败。请创建 Collection，或修改别名。',
        ),
        path,
        from: [path, parent],
        ...common,
      },
    ];
  });
}

/** `solr zk linkconfig` creates a collection's znode before the collection, but without children. */
async function statelessFinding(reader: LensReader, root: string, name: string): Promise<Finding | null> {
  const path = joinPath(root, `collections/${name}`);
  const children = await reader.children(path);
  if (children.length === 0 || children.includes('state.json')) return null;
  return {
    kind: `state ${name}`,
    subject: collectionSubject(root, name),
    tone: 'warn',
    is: say(
      `The collection ${shorten(name)} has no state.json`,
      `Collection ${shorten(name)} 缺少 state.json`,
    ),
    next: say(
      'Solr cannot find the collection. If it should exist, restore that znode before any node restarts: older releases delete the cores of unknown collections.',
      'Solr 找不到这个 Collection。如果仍需要它，请在任何实例重启之前恢复该节点：旧版本会删除未知 Collection 的 Core。',
    ),
    path,
    from: [path, joinPath(root, 'clusterstate.json')],
    ...common,
  };
}

function rangeFinding(root: string, { name, path, from, uncovered }: Collection): Finding {
  const shards = listSome(uncovered);
  return {
    kind: `range ${name}`,
    subject: collectionSubject(root, name),
    affected: uncovered.length,
    tone: 'danger',
    is: say(
      `No active shard of ${shorten(name)} covers the hash range of ${shards.en}`,
      `${shorten(name)} 没有活跃的分片覆盖 ${shards.zh} 的哈希范围`,
    ),
    next: say(
      'Documents in that range cannot be written or found. Check in the overseer’s log whether a shard split failed.',
      '这个范围内的文档无法写入和查询。请查看 Overseer 的日志，确认分片拆分是否失败。',
    ),
    path,
    from,
    ...common,
  };
}

export async function linkFindings(
  reader: LensReader,
  root: string,
  { collections, stateless }: Collections,
): Promise<Finding[]> {
  return [
    collections.filter(({ uncovered }) => uncovered.length > 0).map((one) => rangeFinding(root, one)),
    await readEach(reader, stateless, (name) => statelessFinding(reader, root, name)),
    await ifRead(() => aliasFindings(reader, root), []),
  ].flat();
}
