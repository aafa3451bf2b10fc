/** A small company's znodes, in the forms that Dubbo, Kafka and Spring Cloud write them. */

export type Znodes = Readonly<Record<string, string>>;

export const serviceOf = (name: string): string => `com.example.shop.api.${name}Service`;

/** Returns the path of a Dubbo 2.7 provider. Its name is a URL of more than 400 encoded characters. */
export function providerPath(name: string, host: string, timestamp = 1_766_900_003_000): string {
  const service = serviceOf(name);
  const parameters = [
    'anyhost=true',
    `application=${name.toLowerCase()}-provider`,
    'deprecated=false',
    'dubbo=2.0.2',
    'dynamic=true',
    'generic=false',
    `interface=${service}`,
    'metadata-type=remote',
    'methods=cancel,create,query',
    'pid=1',
    'release=2.7.23',
    'revision=1.0.0',
    'side=provider',
    `timestamp=${timestamp}`,
    'version=1.0.0',
  ];
  const url = `dubbo://${host}:20880/${service}?${parameters.join('&')}`;
  return `/dubbo/${service}/providers/${encodeURIComponent(url)}`;
}

export const providerHosts = ['10.20.3.11', '10.20.3.12', '10.20.3.13'] as const;

const dubbo: Znodes = Object.fromEntries(
  ['Order', 'OrderRefund', 'Payment', 'Stock', 'User'].flatMap((name) => [
    ...providerHosts.map((host) => [providerPath(name, host), host]),
    ...['configurators', 'consumers', 'routers'].map((list) => [`/dubbo/${serviceOf(name)}/${list}`, '']),
  ]),
);

const kafka: Znodes = Object.fromEntries(
  ['orders', 'payments'].flatMap((topic) => [
    [`/kafka/brokers/topics/${topic}`, '{"version":3,"partitions":{"0":[1,2],"1":[2,3],"2":[3,1]}}'],
    [`/kafka/config/topics/${topic}`, '{"version":1,"config":{"retention.ms":"604800000"}}'],
    ...[0, 1, 2].map((partition) => [
      `/kafka/brokers/topics/${topic}/partitions/${partition}/state`,
      `{"controller_epoch":4,"leader":${partition + 1},"version":1,"leader_epoch":2,"isr":[${partition + 1}]}`,
    ]),
  ]),
);

export const databaseHost = 'db-1.shop.example';

/** The nine settings of a Spring Cloud application. Two of them name `databaseHost`. */
export const settingsOf = (application: string): Znodes => ({
  'logging.level.root': 'INFO',
  'management.endpoints.web.exposure.include': 'health,prometheus',
  'server.port': '8080',
  'spring.datasource.hikari.connection-timeout': '30000',
  'spring.datasource.hikari.maximum-pool-size': '20',
  'spring.datasource.url': `jdbc:mysql://${databaseHost}:3306/${application}`,
  'spring.datasource.username': application,
  'spring.flyway.url': `jdbc:mysql://${databaseHost}:3306/${application}?useSSL=true`,
  'spring.kafka.bootstrap-servers': 'kafka-1.shop.example:9092',
});

/** Returns the znodes of applications' settings below `root`. */
export const springConfig = (root: string, applications: readonly string[]): Znodes =>
  Object.fromEntries(
    applications.flatMap((application) =>
      Object.entries(settingsOf(application)).map(([key, value]) => [`${root}/${application}/${key}`, value]),
    ),
  );

export const everydayZnodes: Znodes = {
  ...dubbo,
  ...kafka,
  ...springConfig('/config', ['order-service', 'payment']),
};
