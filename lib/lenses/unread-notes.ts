import type { UnreadReason } from '@/lib/api/applications/unread-reasons';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { say, type Finding, type LocalizedText } from './lens';
import { counted, figure, listSome, shorten, shownNames } from './phrases';
import type { Unread } from './unread';

/** Says what a reading left out, and why. */

function namesOf(paths: readonly string[]): LocalizedText {
  const names = listSome(paths);
  if (paths.length <= shownNames) return names;
  const [folder = '/', ...others] = new Set(paths.map(parentPath));
  if (others.length > 0) return say(names.en, `${names.zh}节点`);
  const count = figure(paths.length);
  return say(
    `${count.en} znodes in ${shorten(folder, 200)}`,
    `${shorten(folder, 200)} 下的 ${count.zh} 个节点`,
  );
}

/** For a role, it names no znode, and counts none, because that would reveal them. */
function unreadText(reason: UnreadReason, paths: readonly string[]): LocalizedText {
  const names = namesOf(paths);
  switch (reason) {
    case 'limit':
      return say(
        `The console reached its size limit, and did not read ${names.en}`,
        `已达到控制台的读取上限，未读取 ${names.zh}`,
      );
    case 'mask':
      return say(`A mask hides ${names.en}`, `脱敏规则隐藏了 ${names.zh}`);
    case 'acl':
      return say(`An ACL does not let the console read ${names.en}`, `ACL 不允许控制台读取 ${names.zh}`);
    case 'role':
      return say('Your role covers only a part of this application', '您的角色只能查看此中间件的一部分');
    case 'chroot':
      return say(
        `${names.en} refers to znodes outside the cluster’s chroot`,
        `${names.zh} 指向的节点在集群的 chroot 之外`,
      );
    case 'damaged':
      return say(
        `${counted(paths.length, 'value is', 'values are')} damaged or in an unknown format: ${listSome(paths).en}`,
        `${figure(paths.length).zh} 个节点的数据已损坏或格式未知：${listSome(paths).zh}`,
      );
  }
}

/** Gives the first reason as a clause. A user who may read the root may not know the znodes outside it. */
export function unreadClause(root: string, unread: readonly Unread[]): LocalizedText {
  const reason = unread[0]?.reason ?? 'limit';
  const paths = unread.flatMap((one) => (one.reason === reason && isWithin(one.path, root) ? one.path : []));
  if (paths.length === 0) return say('a znode that it depends on was not read', '未能读取它依赖的节点');
  const { en, zh } = unreadText(reason, paths.sort());
  return say(`${en[0]!.toLowerCase()}${en.slice(1)}`, zh);
}

export const isUnreadNote = ({ kind }: Pick<Finding, 'kind'>): boolean =>
  kind === 'damaged' || kind.startsWith('unread ');

const next = say(
  'The figures and findings cover only what was read.',
  '统计数字和问题列表只包含已读取的部分。',
);

/** Returns one note for each reason. */
export function unreadNotes(root: string, unread: readonly Unread[]): Finding[] {
  return [...Map.groupBy(unread, ({ reason }) => reason)].map(([reason, own]) => {
    const paths = reason === 'role' ? [root] : own.map(({ path }) => path).sort();
    return {
      kind: reason === 'damaged' ? reason : `unread ${reason}`,
      tone: 'note',
      is: unreadText(reason, paths),
      next,
      since: null,
      command: null,
      path: paths[0]!,
    };
  });
}
