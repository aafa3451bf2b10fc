import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { S3mini } from 's3mini';
import { fetch } from 'undici';
import { startChild, type Child } from './child';
import { freePorts } from './ports';
import { cacheFolder } from './releases.ts';
import { removeDir, tempDir } from './temp';
import { memberKey, memberPem } from './tls-certificates';
import { until } from './wait';

export const s3Keys = {
  admin: { accessKeyId: 'ADMINKEYID', secretAccessKey: 'admin/secret+key' },
  reader: { accessKeyId: 'READERKEYID', secretAccessKey: 'reader/secret+key' },
};

/** A real S3 server on loopback that checks signatures. It has the bucket `backups`. */
export interface S3Server {
  readonly port: number;
  /** Has the certificate of tls-certificates.ts. */
  readonly tlsPort: number;
  readonly bucket: S3mini;
  readonly child: Child;
  stop(): Promise<void>;
}

const portOptions = [
  's3.port',
  's3.port.https',
  's3.port.grpc',
  ...['master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]),
];

/** `iam` configures its STS, which listens on the same ports. */
export async function startSeaweedFs(iam?: object): Promise<S3Server> {
  const home = await tempDir('seaweedfs');
  const ports = await freePorts(portOptions.length);
  const [port, tlsPort] = ports as [number, number];
  const file = (name: string, text: string): string => {
    writeFileSync(path.join(home, name), text);
    return path.join(home, name);
  };
  const identities = Object.entries(s3Keys).map(([name, keys]) => ({
    name,
    credentials: [{ accessKey: keys.accessKeyId, secretKey: keys.secretAccessKey }],
    actions: name === 'admin' ? ['Admin', 'Read', 'List', 'Write'] : ['Read', 'List'],
  }));
  const args = [
    '-logtostderr=true',
    'server',
    `-dir=${home}`,
    '-ip=127.0.0.1',
    '-ip.bind=127.0.0.1',
    '-master.telemetry=false',
    '-master.peers=none',
    '-master.volumeSizeLimitMB=256',
    '-volume.max=20',
    '-volume.minFreeSpace=0',
    '-s3',
    '-s3.port.iceberg=0',
    ...portOptions.map((option, index) => `-${option}=${ports[index]}`),
    ...['filer', 's3'].map((part) => `-${part}.localSocket=${path.join(home, `${part}.sock`)}`),
    `-s3.config=${file('s3.json', JSON.stringify({ identities }))}`,
    ...(iam === undefined ? [] : [`-s3.iam.config=${file('iam.json', JSON.stringify(iam))}`]),
    `-s3.cert.file=${file('cert.pem', memberPem)}`,
    `-s3.key.file=${file('key.pem', memberKey)}`,
  ];
  const child = startChild(path.join(cacheFolder, 'seaweedfs/bin/weed'), args, {
    cwd: home,
    env: {
      HOME: home,
      TMPDIR: home,
      AWS_EC2_METADATA_DISABLED: 'true',
      WEED_MASTER_VOLUME_GROWTH_COPY_1: '1',
    },
  });
  const stop = async (): Promise<void> => {
    await child.kill();
    // SeaweedFS has no option for the location of these sockets.
    for (const part of ['s3', 'master', 'volume', 'filer'])
      rmSync(`/tmp/seaweedfs-${part}-grpc-${ports[portOptions.indexOf(`${part}.port.grpc`)]}.sock`, {
        force: true,
      });
    await removeDir(home);
  };
  const bucket = new S3mini({
    ...s3Keys.admin,
    endpoint: `http://127.0.0.1:${port}/backups`,
    region: 'us-east-1',
    // Once undici is loaded, Node's own fetch can reject requests that set their Content-Length.
    fetch: fetch as unknown as typeof globalThis.fetch,
  });
  const isReady = async () => {
    await bucket.createBucket();
    // Small objects could be stored without a volume server.
    await bucket.putObject('ready', Buffer.alloc(100_000));
    // A new server can hold the next write for 13 s, which a test with a short timeout would take for a stall.
    return bucket.putObject('steady', Buffer.alloc(100_000));
  };
  try {
    await until('SeaweedFS stores objects', isReady, 60_000);
  } catch (cause) {
    await stop();
    throw new Error(`SeaweedFS did not start:\n${child.output().slice(-2_000)}`, { cause });
  }
  return { port, tlsPort, bucket, child, stop };
}
