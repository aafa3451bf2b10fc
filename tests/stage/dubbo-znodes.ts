import { createHash } from 'node:crypto';
import { instance as discovered, urlName, znode, type CompanyZnode } from '../support/company-data';
import type { Application, DubboInterface, Instance } from './applications';

/** The znodes that Dubbo writes. They follow the recordings of Dubbo in tests/support/lens-trees/recorded. */

type UrlParameters = Readonly<Record<string, string | number | boolean>>;

const serialization = { 'prefer.serialization': 'hessian2,fastjson2' };
const isOld = ({ registration }: Application): boolean => registration === 'interface';

function commonParameters(application: Application, one: DubboInterface, at: Instance): UrlParameters {
  return {
    application: application.name,
    dubbo: '2.0.2',
    interface: one.name,
    methods: one.methods.join(','),
    pid: at.pid,
    revision: '1.4.2',
    timeout: 3_000,
    timestamp: at.startedAt,
    version: one.version,
    ...(one.group !== null && { group: one.group }),
    ...(isOld(application)
      ? { release: '2.7.23' }
      : { release: '3.3.6', background: false, 'executor-management-mode': 'isolation', 'file-cache': true }),
  };
}

function providerParameters(application: Application, one: DubboInterface, at: Instance): UrlParameters {
  return {
    ...commonParameters(application, one, at),
    anyhost: true,
    deprecated: false,
    dynamic: true,
    generic: false,
    side: 'provider',
    ...(isOld(application)
      ? {
          'metadata-type': 'remote',
          'service.name': `ServiceBean:${one.group ?? ''}/${one.name}:${one.version}`,
        }
      : { ...serialization, 'service-name-mapping': true }),
  };
}

/** Dubbo 3.3 has these in a provider's metadata, but omits them from its URL. */
const onlyInMetadata = new Set(['anyhost', 'background', 'executor-management-mode', 'file-cache', 'pid']);

function providerUrlParameters(application: Application, one: DubboInterface, at: Instance): UrlParameters {
  const all = providerParameters(application, one, at);
  if (isOld(application)) return all;
  return Object.fromEntries(Object.entries(all).filter(([key]) => !onlyInMetadata.has(key)));
}

function consumerParameters(application: Application, one: DubboInterface, at: Instance): UrlParameters {
  return {
    ...commonParameters(application, one, at),
    category: 'consumers',
    check: false,
    'qos.enable': false,
    side: 'consumer',
    sticky: false,
    ...(isOld(application) ? { init: false, 'metadata-type': 'remote' } : { unloadClusterRelated: false }),
  };
}

function applicationInstance({ name, provides }: Application, at: Instance): CompanyZnode {
  const id = `${at.address}:${at.port}`;
  const service = { version: '1.0.0', dubbo: '2.0.2', release: '3.3.6', side: 'provider', protocol: 'dubbo' };
  const urlParameters = { ...serialization, ...service, port: String(at.port) };
  const revision = createHash('md5').update(JSON.stringify([name, provides]));
  const payload = {
    '@class': 'org.apache.dubbo.registry.zookeeper.ZookeeperInstance',
    id,
    name,
    metadata: {
      'dubbo.endpoints': JSON.stringify([{ port: at.port, protocol: 'dubbo' }]),
      'dubbo.metadata-service.url-params': JSON.stringify(urlParameters),
      'dubbo.metadata.revision': revision.digest('hex'),
      'dubbo.metadata.storage-type': 'local',
      'meta-v': '1.0.0',
      timestamp: String(at.startedAt),
    },
  };
  const registered = discovered(name, id, at.address, at.port, payload, {
    registrationTimeUTC: at.startedAt,
  });
  return { ...registered, owner: at.host };
}

/** The ephemerals of one running instance. */
export function dubboEphemerals(application: Application, at: Instance): CompanyZnode[] {
  const { registration, provides, consumes } = application;
  const provider = (one: DubboInterface): CompanyZnode => {
    const base = `dubbo://${at.address}:${at.port}/${one.name}`;
    const name = urlName(base, providerUrlParameters(application, one, at));
    return znode(`/dubbo/${one.name}/providers/${name}`, at.address, at.host);
  };
  const consumer = (one: DubboInterface): CompanyZnode => {
    const name = urlName(`consumer://${at.address}/${one.name}`, consumerParameters(application, one, at));
    return znode(`/dubbo/${one.name}/consumers/${name}`, at.address, at.host);
  };
  return [
    ...(registration === 'instance' ? [] : provides.map(provider)),
    ...(registration === 'interface' ? [] : [applicationInstance(application, at)]),
    ...consumes.map(consumer),
  ];
}

const asTexts = (parameters: UrlParameters): Record<string, string> =>
  Object.fromEntries(Object.entries(parameters).map(([key, value]) => [key, String(value)]));

/** Dubbo 3.3 also uses the registry for its mapping and its metadata. */
function metadata(application: Application): CompanyZnode[] {
  const at = application.instances[0]!;
  const pathOf = ({ name, version, group }: DubboInterface, side: string): string =>
    ['/dubbo/metadata', name, version, group, side, application.name].filter(Boolean).join('/');
  const definition = (one: DubboInterface) => ({
    annotations: [],
    canonicalName: one.name,
    codeSource: `file:/app/lib/${application.name}-api-1.4.2.jar`,
    methods: one.methods.map((name) => ({
      annotations: [],
      name,
      parameterTypes: ['java.lang.Long'],
      parameters: [],
      returnType: 'com.example.common.Result',
    })),
    parameters: asTexts(providerParameters(application, one, at)),
  });
  return [
    ...application.provides.flatMap((one) => [
      znode(`/dubbo/mapping/${one.name}`, application.name),
      znode(pathOf(one, 'provider'), definition(one)),
    ]),
    ...application.consumes.map((one) =>
      znode(pathOf(one, 'consumer'), asTexts(consumerParameters(application, one, at))),
    ),
  ];
}

/** The znodes that stay when the application stops. Several applications can name the same one. */
export function dubboPersistents(application: Application): CompanyZnode[] {
  const { registration, provides, consumes, instances } = application;
  const lists = (names: readonly string[]) => (one: DubboInterface) =>
    names.map((list) => znode(`/dubbo/${one.name}/${list}`, instances[0]!.address));
  return [
    ...(registration === 'instance' ? [] : provides.flatMap(lists(['providers', 'configurators']))),
    ...consumes.flatMap(lists(['providers', 'consumers', 'configurators', 'routers'])),
    ...(isOld(application) ? [] : metadata(application)),
  ];
}
