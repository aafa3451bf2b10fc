import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { loadConfig } from '@/server/config/load';

function withFile(text: string | Buffer, run: (file: string) => void): void {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'zoodeck-config-'));
  try {
    const file = path.join(folder, 'zoo.cfg');
    fs.writeFileSync(file, text);
    run(file);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

test('keeps a quote inside a property value, and gives JAVA_TOOL_OPTIONS the lowest priority', () => {
  withFile('dataDir=/data\nclientPort=2181\n', (file) => {
    const env = {
      JAVA_TOOL_OPTIONS: '-Dshop.a=0 -Dshop.b=it"s',
      SERVER_JVMFLAGS: `-Dshop.a=it's -Dshop.c=o'clock "-Dshop.d=two words" -Dshop.e='two words' -Dshop.f="x"y`,
    };
    const properties = loadConfig([file], env).config.systemProperties;
    expect(['a', 'b', 'c', 'd', 'e', 'f'].map((name) => properties.get(`shop.${name}`))).toEqual([
      "it's",
      'it"s',
      "o'clock",
      'two words',
      'two words',
      '"x"y',
    ]);
  });
});

test('the label that zkServer gives the process is no system property', () => {
  withFile('dataDir=/data\nclientPort=2181\n', (file) => {
    const { config } = loadConfig(['-Dproc_zookeeper', '-Dteam', file], {});
    expect([...config.systemProperties.keys()]).toEqual(['team']);
  });
});

test('reads zoo.cfg and -D flags; arguments override JVMFLAGS, which override SERVER_JVMFLAGS', () => {
  withFile('dataDir=/data\nclientPort=2181\n', (file) => {
    const env = {
      JVMFLAGS:
        '-Xmx512m -Dzookeeper.snapCount=5 -Dzookeeper.maxCnxns=8 "-Dzookeeper.4lw.commands.whitelist=mntr, stat"',
      SERVER_JVMFLAGS: "-Dzookeeper.snapCount=6 -Dzookeeper.maxCnxns=9 -Djute.maxbuffer='2000'",
    };
    const { config } = loadConfig(['-Dzookeeper.snapCount=7', file], env);
    expect(config).toMatchObject({
      file,
      snapCount: 7,
      maxCnxns: 8,
      juteMaxBufferBytes: 2000,
      fourLetterWords: new Set(['mntr', 'stat']),
    });
  });
});

test.each([
  ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16, little-endian', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16, big-endian', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ['ISO-8859-1', (text: string) => Buffer.from(text, 'latin1')],
  ['UTF-8', (text: string) => Buffer.from(text)],
])('a zoo.cfg saved as %s is read', (_encoding, encode) => {
  withFile(encode('dataDir=/donnée\nclientPort=2181\n'), (file) => {
    expect(loadConfig([file], {}).config.dataDir).toBe('/donnée');
  });
});

test('warns that JMX options have no effect, and points to the Prometheus endpoint', () => {
  const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
  const agent = '-javaagent:/opt/jmx_prometheus_javaagent.jar=7070:/etc/jmx.yml';
  withFile('dataDir=/data\nclientPort=2181\n', (file) => {
    const env = { SERVER_JVMFLAGS: `-Xmx1g ${agent}`, JMXPORT: '9999' };
    expect(loadConfig([file], env).warnings).toEqual(
      [agent, 'JMXPORT=9999'].map(
        (flag) =>
          `${flag} has no effect: this server runs without a JVM. Set metricsProvider.className=${provider} in zoo.cfg, and Prometheus reads the metrics at http://HOST:7000/metrics (metricsProvider.httpPort).`,
      ),
    );
  });
  withFile(
    `dataDir=/data\nclientPort=2181\nmetricsProvider.className=${provider}\nmetricsProvider.httpPort=7001\n`,
    (file) => {
      const flag = '-Dcom.sun.management.jmxremote.port=9010';
      expect(loadConfig([flag, file], {}).warnings).toEqual([
        `${flag} has no effect: this server runs without a JVM. Prometheus reads the metrics at http://0.0.0.0:7001/metrics.`,
      ]);
    },
  );
});

test('ZOO_LOG_DIR sets the log folder unless zookeeper.log.dir does, as in Apache’s scripts', () => {
  withFile('dataDir=/data\nclientPort=2181\naudit.enable=true\n', (file) => {
    const fileOf = (argv: string[]): string =>
      loadConfig([...argv, file], { ZOO_LOG_DIR: '/logs' }).config.audit!.file;
    expect(fileOf([])).toBe('/logs/zookeeper_audit.log');
    expect(fileOf(['-Dzookeeper.log.dir=/own'])).toBe('/own/zookeeper_audit.log');
  });
});

test.each(['C:\\users', '\\u12', 'x\\uZZZZ'])('reports an invalid escape, as in %s', (value) => {
  withFile(`dataDir=/data\nclientPort=2181\nfoo=${value}\n`, (file) => {
    expect(() => loadConfig([file], {})).toThrow(
      /\\u.{2,4} is not a valid escape: \\u needs four hexadecimal digits/,
    );
  });
});

test('accepts PORT DATADIR TICKTIME MAXCLIENTCNXNS instead of a file', () => {
  expect(loadConfig(['2181', '/data', '1000', '5'], {}).config).toMatchObject({
    file: null,
    clientPort: 2181,
    dataDir: '/data',
    tickTimeMs: 1000,
    maxClientCnxns: 5,
  });
});

test('reports a missing file and an invalid command line clearly', () => {
  expect(() => loadConfig(['/no/such/zoo.cfg'], {})).toThrow(
    '/no/such/zoo.cfg cannot be used:\n  The configuration file cannot be read: it does not exist.',
  );
  expect(() => loadConfig([], {})).toThrow(/Usage: zkServer start-foreground zoo\.cfg/);
});
