import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import type { MemberNetwork } from '../faults/network';
import { type ContainerOptions, newVolume, ownHosts } from './container';
import type { Image } from './image';
import { root } from './member';

/** A service in server/deploy/compose.yaml. Any other key would need a Compose feature that is not emulated here. */
interface Service {
  readonly image: 'zoodeck';
  readonly build: object;
  readonly restart: string;
  readonly stop_grace_period: string;
  readonly read_only: boolean;
  readonly cap_drop: readonly ['ALL'];
  readonly security_opt: readonly ['no-new-privileges:true'];
  readonly environment: Readonly<Record<string, string | number>>;
  readonly ports: readonly string[];
  readonly volumes: readonly string[];
}

/**
 * The services as Compose would start them, with addresses from 1 upwards. Each resolves the others by name and has its
 * named volumes.
 */
export function composeServices(image: Image, home: string, network: MemberNetwork): ContainerOptions[] {
  const text = readFileSync(path.join(root, 'server/deploy/compose.yaml'), 'utf8');
  const { services }: { services: Record<string, Service> } = parse(
    text.replaceAll(/\$\{\w+:-([^}]*)\}/g, '$1'),
    { merge: true },
  );
  const names = Object.keys(services);
  const hostsFile = path.join(home, 'hosts');
  const hosts = names.map((name, index) => `${network.address(index + 1)} ${name}\n`);
  mkdirSync(home);
  writeFileSync(hostsFile, `${ownHosts}${hosts.join('')}`);
  return Object.entries(services).map(([name, { environment, volumes, read_only }], index) => {
    const env = Object.entries(environment).map(([key, value]) => [key, String(value)]);
    const folders = volumes.map((line) => {
      const [volume = '', inside = ''] = line.split(':');
      return [inside, newVolume(image, path.join(home, volume), inside)];
    });
    return {
      name,
      hostsFile,
      writableRoot: !read_only,
      home: path.join(home, name),
      wrap: network.wrap(index + 1),
      env: Object.fromEntries(env),
      volumes: Object.fromEntries(folders),
    };
  });
}
