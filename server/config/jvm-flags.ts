import type { HttpPort } from './ensemble-config';

/** Parses Java command lines. Without a JVM, only the properties (`-Dname=value`) apply. */

/** A quoted word or value, as in `-Dname="a b"`. Any other quote is part of the value, such as a password. */
const quotedWord = /^(-D[^\s"'=]+=)?(["'])([^]*)\2$/;

/** Splits at whitespace outside quotes. */
function shellWords(text: string): string[] {
  const words = text.match(/(?:-D[^\s"'=]+=)?(?:"[^"]*"|'[^']*')(?!\S)|\S+/g) ?? [];
  return words.map((word) => word.replace(quotedWord, '$1$3'));
}

/** Returns the flags that every JVM reads from the environment, followed by those in the named variables. */
export function flagsIn(
  environment: Readonly<Record<string, string | undefined>>,
  ...variables: readonly string[]
): string[] {
  const all = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', ...variables];
  return all.flatMap((name) => shellWords(environment[name] ?? ''));
}

/** Lets `ps -ef | grep zookeeper` find the server. It is no property. The script `zkServer` passes it too. */
export const processLabel = '-Dproc_zookeeper';

/** A later flag overrides an earlier one. */
export function propertiesOf(words: readonly string[]): Map<string, string> {
  const properties = new Map<string, string>();
  for (const word of words) {
    const match = /^-D([^=]+)(?:=([\s\S]*))?$/.exec(word);
    if (match !== null) properties.set(match[1]!, match[2] ?? '');
  }
  return properties;
}

const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';

/** Warns about JVM monitoring flags (a JMX port, or an agent such as the JMX exporter), and names the alternative. */
export function monitoringWarnings(
  words: readonly string[],
  jmxPort: string | undefined,
  prometheus: readonly HttpPort[],
): string[] {
  const agents = words.filter((word) => /^-(javaagent|agentpath|agentlib):/.test(word));
  const isJmx = (word: string): boolean => /^-Dcom\.sun\.management\.jmxremote\.port=/.test(word);
  const asked = [...agents, ...words.filter(isJmx), ...(jmxPort ? [`JMXPORT=${jmxPort}`] : [])];
  const [port] = prometheus;
  const instead =
    port === undefined
      ? `Set metricsProvider.className=${provider} in zoo.cfg, and Prometheus reads the metrics at http://HOST:7000/metrics (metricsProvider.httpPort).`
      : `Prometheus reads the metrics at ${port.tls === null ? 'http' : 'https'}://${port.address.host}:${port.address.port}/metrics.`;
  return asked.map((flag) => `${flag} has no effect: this server runs without a JVM. ${instead}`);
}
