/** The JDBC addresses that name a ZooKeeper ensemble. */

const solr = /^jdbc:solr:\/\/([^?]*)/i;
const drill = /^jdbc:drill:(?:[^;]*;)*?zk=([^;]*)/i;
/** The port and the chroot are optional. A principal and its keytab can follow. */
const phoenix =
  /^jdbc:phoenix(?:\+zk)?:(?!thin:)((?:[\w.-]+(?::\d+)?,)*[\w.-]+(?::\d+)?)(?::(\d*)(?=[:;]|$))?(?::?(\/[^:;]*))?/i;
const hive = /^jdbc:hive2:\/\/([^/;]*)(?=[/;]).*;serviceDiscoveryMode=zooKeeper/i;

/** Returns `host:port,host:port/chroot`, or null for any other text. */
export function jdbcConnection(text: string): string | null {
  const [, hosts, sharedPort, chroot = ''] = phoenix.exec(text) ?? [];
  if (hosts !== undefined) {
    const port = sharedPort || /^[^:]*:(\d+)$/.exec(hosts)?.[1];
    return (
      hosts
        .split(',')
        .map((host) => (host.includes(':') || !port ? host : `${host}:${port}`))
        .join(',') + chroot
    );
  }
  // Hive's path names a database.
  const members = hive.exec(text)?.[1];
  const namespace = /;zooKeeperNamespace=\/?([^;?#]*)/i.exec(text)?.[1] ?? '';
  return members === undefined
    ? ((solr.exec(text) ?? drill.exec(text))?.[1] ?? null)
    : `${members}/${namespace}`;
}
