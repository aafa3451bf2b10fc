import { chownSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ContainerOptions } from './container';
import { root } from './member';

/** Differs from the image's own user, because the units specify other users. */
const user = { uid: 4321, gid: 4321 };

function ownFolder(home: string, inside: string): string {
  const folder = path.join(home, 'volumes', inside);
  mkdirSync(folder, { recursive: true });
  chownSync(folder, user.uid, user.gid);
  return folder;
}

export function valuesOf(name: string, key: string): string[] {
  const unit = readFileSync(path.join(root, 'server/deploy/systemd', `${name}.service`), 'utf8');
  return [...unit.matchAll(new RegExp(`^${key}=("?)(.*)\\1$`, 'gm'))].map(([, , value = '']) =>
    value.replaceAll('%S', '/var/lib').replaceAll('%L', '/var/log'),
  );
}

export const environmentOfUnit = (name: string): Record<string, string> =>
  Object.fromEntries(valuesOf(name, 'Environment').map((line) => line.split(/=(.*)/s).slice(0, 2)));

/**
 * The command of a unit in server/deploy/systemd, with the folders and variables that the unit gives it, and with the
 * configuration files that docs/deploy/systemd.md writes. The container's limits are at least those of the unit.
 */
export function commandOfUnit(name: string, home: string): Omit<ContainerOptions, 'wrap'> {
  const values = (key: string): string[] => valuesOf(name, key);
  const page = readFileSync(path.join(root, 'docs/deploy/systemd.md'), 'utf8');
  const folders = [
    ...values('StateDirectory').map((folder) => `/var/lib/${folder}`),
    ...values('LogsDirectory').map((folder) => `/var/log/${folder}`),
  ];
  const volumes = Object.fromEntries(folders.map((inside) => [inside, ownFolder(home, inside)]));
  for (const [, file = '', text = ''] of page.matchAll(/^cat > (\S+) <<END\n([^]*?)^END$/gm)) {
    const inside = path.dirname(file);
    volumes[inside] = ownFolder(home, inside);
    writeFileSync(path.join(volumes[inside], path.basename(file)), text);
  }
  return {
    name,
    home,
    user,
    volumes,
    env: environmentOfUnit(name),
    entrypoint: values('ExecStart').flatMap((line) => line.split(' ')),
  };
}
