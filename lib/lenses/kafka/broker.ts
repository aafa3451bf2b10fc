import { nodeName, parentPath } from '@/lib/protocol/path';
import { hostWithPort, registeredInstance, type RegisteredInstance } from '../instance';
import { listOf, numberOf, textOf, type Fields } from '../values';

/** A broker's registration, based on ZkData.scala (BrokerIdZNode). */

/** Without a PLAINTEXT listener, `host` is null and `port` is -1. Before Kafka 0.9, there are no endpoints. */
export function listenersOf(fields: Fields): { endpoints: string[]; address: string | null } {
  const endpoints = listOf(fields['endpoints']).flatMap((one) => textOf(one) ?? []);
  const host = textOf(fields['host']);
  const port = numberOf(fields['port']);
  const plain = host === null || port === null || port < 0 ? null : hostWithPort(host, port);
  return { endpoints, address: endpoints[0]?.replace(/^[^:]*:\/\//, '') ?? plain };
}

/** Many programs store a host and a port, so the place or one of Kafka's own fields must confirm it. */
export function brokerInstanceOf(path: string, fields: Fields): RegisteredInstance | null {
  const isKafka =
    parentPath(path).endsWith('/brokers/ids') ||
    'listener_security_protocol_map' in fields ||
    ('jmx_port' in fields && 'timestamp' in fields && 'version' in fields);
  const { endpoints, address } = listenersOf(fields);
  if (!isKafka || address === null || !/^\d+$/.test(nodeName(path))) return null;
  return registeredInstance('kafkaBroker', address, numberOf(fields['timestamp']), {
    id: nodeName(path),
    listener: /^([^:]*):\/\//.exec(endpoints[0] ?? '')?.[1] ?? null,
    otherListeners: endpoints.slice(1).join(' '),
    rack: textOf(fields['rack']),
  });
}
