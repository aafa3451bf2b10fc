import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import type { Listing } from '../listing';
import { listSome } from '../phrases';
import { utf8Text } from '../values';

/** A bookie starts only if its cookie exists and names this cluster's instance id (Cookie.java, LegacyCookieValidation.java). */

const common = { tone: 'warn', since: null, command: null, isBrief: true } as const;

export async function cookieFindings(
  reader: LensReader,
  root: string,
  cookies: Listing,
  registered: readonly string[],
): Promise<Finding[]> {
  const idPath = joinPath(root, 'INSTANCEID');
  const paths = cookies.names.map((name) => joinPath(cookies.path, name));
  const [instance = null, ...znodes] = await reader.someZnodes([idPath, ...paths]);
  const id = utf8Text(instance).trim();
  const foreign = znodes
    .flatMap((znode) => znode ?? [])
    .filter((znode) => id !== '' && (/^instanceId: "(.*)"$/m.exec(utf8Text(znode))?.[1] ?? id) !== id);
  const known = new Set(cookies.names);
  const without = cookies.isAll && known.size > 0 ? registered.filter((name) => !known.has(name)) : [];
  const others = listSome(foreign.map(({ path }) => nodeName(path)));
  const names = listSome(without);
  const findings: Finding[] = [];
  if (foreign.length > 0)
    findings.push({
      ...common,
      kind: 'instanceId',
      is: say(
        `The cookie of ${others.en} has another instance id than INSTANCEID`,
        `${others.zh} 的 Cookie 中，实例 ID 与 INSTANCEID 不一致`,
      ),
      next: say(
        'A bookie with such a cookie refuses to start. Check whether the cluster’s metadata was formatted again or restored.',
        'Cookie 不一致的 Bookie 无法启动。请检查集群元数据是否重新格式化或恢复过。',
      ),
      path: foreign[0]!.path,
      from: [idPath, cookies.path],
    });
  if (without.length > 0)
    findings.push({
      ...common,
      kind: 'cookie',
      is: say(`A registered bookie has no cookie: ${names.en}`, `已注册的 Bookie 缺少 Cookie：${names.zh}`),
      next: say(
        'It refuses to start the next time. Restore the cookie before you restart it.',
        'Bookie 下次将无法启动。请先恢复 Cookie，再重启。',
      ),
      path: cookies.path,
      from: [cookies.path, joinPath(root, 'available')],
    });
  return findings;
}
