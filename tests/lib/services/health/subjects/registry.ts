import type { Tree } from '../../../../support/lens-tree';
import { instanceIn } from '../../../../support/lens-trees/dubbo';
import { held } from '../../../../support/lens-trees/generated/parts';

/** The znodes of Dubbo applications. The interfaces of `order-service` are `mall.order.Api0` and so on. */

export interface Application {
  readonly name: string;
  readonly interfaces?: number;
  readonly consumers?: number;
  readonly isStopped?: boolean;
  /** Dubbo's `register-mode`. */
  readonly mode?: 'all' | 'interface' | 'instance';
  readonly version?: string;
  readonly host?: string;
}

export const interfaceOf = (application: string, index = 0): string =>
  `mall.${application.replace('-service', '')}.Api${index}`;

export const merged = (...trees: readonly Tree[]): Tree => Object.fromEntries(trees.flatMap(Object.entries));

export function consumerOf(name: string, version = '1.0.0', host = '10.0.1.99', more = ''): Tree {
  const url = `consumer://${host}/${name}?application=web&release=3.3.6&version=${version}${more}`;
  return {
    [`/dubbo/${name}/providers`]: null,
    [`/dubbo/${name}/consumers/${encodeURIComponent(url)}`]: held(null),
  };
}

export function providerOf(
  name: string,
  application: string,
  version = '1.0.0',
  host = '10.0.0.1',
  more = '',
): Tree {
  const url = `dubbo://${host}:20880/${name}?application=${application}&version=${version}${more}`;
  return { [`/dubbo/${name}/providers/${encodeURIComponent(url)}`]: held(null) };
}

/** The znodes that exist only while it runs. */
export function processOf({
  name,
  interfaces = 3,
  mode = 'all',
  version,
  host = '10.0.0.1',
}: Application): Tree {
  const names = Array.from({ length: mode === 'instance' ? 0 : interfaces }, (_, index) =>
    interfaceOf(name, index),
  );
  const instance = mode === 'interface' ? {} : instanceIn('/services', name, host);
  return merged(instance, ...names.map((one) => providerOf(one, name, version, host)));
}

function treeOf(application: Application): Tree {
  const { name, interfaces = 3, consumers = 2, mode = 'all', isStopped = false } = application;
  const parts = Array.from({ length: interfaces }, (_, index) => interfaceOf(name, index)).flatMap((one) => [
    { [`/dubbo/${one}/providers`]: null, ...(mode !== 'interface' && { [`/dubbo/mapping/${one}`]: name }) },
    ...Array.from({ length: consumers }, (_, index) => consumerOf(one, '1.0.0', `10.0.1.${index}`)),
  ]);
  return merged(...parts, isStopped ? {} : processOf(application));
}

export const registryOf = (...applications: readonly Application[]): Tree =>
  merged(...applications.map(treeOf));
