import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions } from '@/lib/protocol/data';
import { ancestorPaths } from '@/lib/protocol/path';
import { digestId } from '@/lib/services/core/acls/digest';
import { companyZnodes, protectedUser, protectedZnodes, type CompanyZnode } from './company-data';
import { connectTo } from './connect';
import { startMember, type Member, type ServerKind } from './member';

/** The company's tree (company-data.ts) on a server that keeps its stock settings. */
export interface Company {
  readonly member: Member;
  /** Another client, without credentials. */
  readonly client: ZooKeeperClient;
  stop(): Promise<void>;
}

const bytesOf = ({ value }: CompanyZnode) => (value === null ? null : Buffer.from(value));

/** Writes the tree with one session for each host. Closing them removes the ephemerals. */
export async function fillCompany(
  port: number,
): Promise<{ client: ZooKeeperClient; close(): Promise<void> }> {
  const sessions = new Map<string, ZooKeeperClient>();
  const sessionOf = (host: string) => {
    if (!sessions.has(host)) sessions.set(host, connectTo(port, { sessionTimeoutMs: 40_000 }));
    return sessions.get(host)!;
  };
  const client = sessionOf('deploy');
  const listed = new Map(companyZnodes.map((znode) => [znode.path, znode]));
  const persistent = companyZnodes.flatMap(({ path, owner }) => [
    ...ancestorPaths(path).slice(1),
    ...(owner === undefined ? [path] : []),
  ]);
  await Promise.all(
    [...new Set(persistent)].map((path) =>
      client.create(path, bytesOf(listed.get(path) ?? { path, value: '' }), openAcl, 'persistent'),
    ),
  );
  await Promise.all(
    companyZnodes
      .filter(({ owner }) => owner !== undefined)
      .map((znode) => sessionOf(znode.owner!).create(znode.path, bytesOf(znode), openAcl, 'ephemeral')),
  );
  const { name, password } = protectedUser;
  const owner = connectTo(port, {
    credentials: [{ scheme: 'digest', auth: Buffer.from(`${name}:${password}`) }],
  });
  const acl = [{ perms: permissions.ALL, scheme: 'digest', id: digestId(name, password) }];
  for (const znode of protectedZnodes) await owner.create(znode.path, bytesOf(znode), acl, 'persistent');
  await owner.close();
  return {
    client,
    close: async () => void (await Promise.all([...sessions.values()].map((session) => session.close()))),
  };
}

/** Since 3.5, Apache's server then answers only `srvr`. It has no AdminServer. */
export async function startCompany(kind: ServerKind = 'apache'): Promise<Company> {
  const member = await startMember(kind, { isStock: true });
  const { client, close } = await fillCompany(member.port);
  return { member, client, stop: () => close().then(() => member.stop()) };
}
