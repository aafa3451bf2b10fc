import { mkdir, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { runToEnd, startChild, type Child } from './child';
import { freePort } from './ports';
import { removeDir, tempDir } from './temp';
import { until } from './wait';

/** Debian's KDC on loopback, with its own port, database and krb5.conf. */
export interface Kdc {
  readonly realm: string;
  readonly port: number;
  readonly dir: string;
  readonly krb5Conf: string;
  /** For programs that use MIT's libraries. */
  readonly env: Readonly<Record<string, string>>;
  /** For Java. */
  readonly flags: readonly string[];
  /** Runs kadmin.local commands. */
  admin(...commands: string[]): Promise<string>;
  /** Adds the principals with random keys, and writes these to a new keytab. */
  keytab(name: string, ...principals: string[]): Promise<string>;
  /** Stops the KDC and keeps its database. */
  halt(): Promise<void>;
  resume(): Promise<void>;
  stop(): Promise<void>;
}

export interface KdcOptions {
  readonly realm?: string;
  /** The lifetime of all tickets. */
  readonly lifeSeconds?: number;
  /** Lines for [libdefaults]. */
  readonly defaults?: readonly string[];
  /** Lines for [realms]. */
  readonly realms?: readonly string[];
}

const types = [
  'aes256-cts-hmac-sha1-96',
  'aes128-cts-hmac-sha1-96',
  'aes256-cts-hmac-sha384-192',
  'aes128-cts-hmac-sha256-128',
];

export async function startKdc(options: KdcOptions = {}): Promise<Kdc> {
  const { realm = 'EXAMPLE.COM', lifeSeconds = 36_000, defaults = [], realms = [] } = options;
  const dir = await tempDir('kdc');
  const port = await freePort();
  const krb5Conf = path.join(dir, 'krb5.conf');
  const profile = path.join(dir, 'kdc.conf');
  const env = {
    KRB5_CONFIG: krb5Conf,
    KRB5_KDC_PROFILE: profile,
    KRB5CCNAME: path.join(dir, 'cache'),
    KRB5RCACHETYPE: 'none',
  };
  await mkdir(path.join(dir, 'keytabs'));
  const lines = [
    'dns_lookup_kdc = false',
    'dns_lookup_realm = false',
    'rdns = false',
    'dns_canonicalize_hostname = false',
    ...defaults,
  ];
  await writeFile(
    krb5Conf,
    `[libdefaults]\n default_realm = ${realm}\n ${lines.join('\n ')}\n[realms]\n ${realm} = {\n  kdc = 127.0.0.1:${port}\n }\n ${realms.join('\n ')}\n`,
  );
  await writeFile(
    profile,
    `[kdcdefaults]
 kdc_listen = 127.0.0.1:${port}
 kdc_tcp_listen = 127.0.0.1:${port}
[realms]
 ${realm} = {
  database_name = ${dir}/principal
  key_stash_file = ${dir}/stash
  max_life = ${lifeSeconds}s
  max_renewable_life = 7d
  supported_enctypes = ${types.map((type) => `${type}:normal`).join(' ')}
  default_principal_flags = +preauth
 }
[logging]
 kdc = FILE:${dir}/kdc.log
`,
  );
  await runToEnd('/usr/sbin/kdb5_util', ['-r', realm, 'create', '-s', '-P', 'master'], { env });
  let child: Child;
  const resume = async (): Promise<void> => {
    child = startChild('/usr/sbin/krb5kdc', ['-n', '-r', realm], { env });
    await until(
      'the KDC listens',
      () => {
        if (!child.running()) throw new Error(child.output());
        return new Promise<true>((resolve, reject) => {
          const socket = net.connect({ port, host: '127.0.0.1' });
          socket.once('connect', () => (socket.destroy(), resolve(true))).once('error', reject);
        });
      },
      undefined,
      10,
    );
  };
  await resume();
  const admin = async (...commands: string[]): Promise<string> => {
    const file = path.join(dir, 'commands');
    await writeFile(file, commands.map((command) => `${command}\n`).join(''));
    return runToEnd('/bin/sh', ['-c', `exec /usr/sbin/kadmin.local -r ${realm} < ${file}`], { env });
  };
  return {
    realm,
    port,
    dir,
    krb5Conf,
    env,
    flags: [`-Djava.security.krb5.conf=${krb5Conf}`],
    admin,
    async keytab(name, ...principals) {
      const file = path.join(dir, 'keytabs', `${name}.keytab`);
      await admin(
        ...principals.map((principal) => `addprinc -randkey ${principal}`),
        `ktadd -k ${file} -norandkey ${principals.join(' ')}`,
      );
      return file;
    },
    halt: async () => void (await child.stop()),
    resume,
    async stop() {
      await child.stop();
      await removeDir(dir);
    },
  };
}
