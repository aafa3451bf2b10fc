import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Client } from 'ldapts';
import { startChild } from './child';
import { freePorts } from './ports';
import { removeDir, tempDir } from './temp';
import { memberKey, memberPem } from './tls-certificates';
import { until } from './wait';

/** Debian's slapd with a few people and groups below dc=example,dc=org. */
export interface LdapServer {
  readonly url: string;
  /** With the tests' certificate for 127.0.0.1 and localhost. */
  readonly tlsUrl: string;
  stop(): Promise<void>;
}

export const ldapBase = 'dc=example,dc=org';
export const ldapAdmin = { dn: `cn=admin,${ldapBase}`, password: 'admin-secret' };

type Entries = Readonly<Record<string, Readonly<Record<string, string | string[]>>>>;

export interface LdapServerOptions {
  /** DN below the base -> attributes, parents first. */
  readonly entries: Entries;
  /** Whether anonymous users may search. */
  readonly answersAll?: boolean;
}

/** Active Directory's attribute names, for entries of the class `extensibleObject`. */
const windowsAttribute = (name: string, index: number): string =>
  `attributetype ( 1.1.2.1.${index} NAME '${name}' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )`;

const configuration = (dir: string, answersAll: boolean): string => `
${['core', 'cosine', 'nis', 'inetorgperson'].map((name) => `include /etc/ldap/schema/${name}.schema`).join('\n')}
${['sAMAccountName', 'userPrincipalName', 'msDS-PrincipalName'].map(windowsAttribute).join('\n')}
pidfile ${dir}/pid
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload memberof
TLSCertificateFile ${dir}/certificate.pem
TLSCertificateKeyFile ${dir}/key.pem
database mdb
suffix "${ldapBase}"
directory ${dir}
rootdn "${ldapAdmin.dn}"
rootpw ${ldapAdmin.password}
overlay memberof
access to attrs=userPassword by anonymous auth by * none
access to * by ${answersAll ? '*' : 'users'} read by * none
`;

async function fill(url: string, entries: Entries): Promise<void> {
  const client = new Client({ url });
  await client.bind(ldapAdmin.dn, ldapAdmin.password);
  await client.add(ldapBase, { objectClass: ['dcObject', 'organization'], dc: 'example', o: 'Example' });
  for (const [dn, attributes] of Object.entries(entries))
    await client.add(`${dn},${ldapBase}`, { ...attributes });
  await client.unbind();
}

export async function startLdapServer({
  entries,
  answersAll = true,
}: LdapServerOptions): Promise<LdapServer> {
  const dir = await tempDir('slapd');
  const [port, tlsPort] = (await freePorts(2)) as [number, number];
  const url = `ldap://127.0.0.1:${port}`;
  const tlsUrl = `ldaps://127.0.0.1:${tlsPort}`;
  await writeFile(path.join(dir, 'certificate.pem'), memberPem);
  await writeFile(path.join(dir, 'key.pem'), memberKey);
  const file = path.join(dir, 'slapd.conf');
  await writeFile(file, configuration(dir, answersAll));
  // Any debug level keeps it in the foreground.
  const child = startChild('/usr/sbin/slapd', ['-d', '0', '-f', file, '-h', `${url}/ ${tlsUrl}/`]);
  const stop = async () => {
    await child.stop();
    await removeDir(dir);
  };
  try {
    await until('slapd answers', async () => {
      if (!child.running()) return true;
      const client = new Client({ url });
      await client.bind(ldapAdmin.dn, ldapAdmin.password);
      await client.unbind();
      return true;
    });
    if (!child.running()) throw new Error('it ended');
    await fill(url, entries);
  } catch (error) {
    await stop();
    throw new Error(`slapd did not start:\n${child.output()}`, { cause: error });
  }
  return { url, tlsUrl, stop };
}
