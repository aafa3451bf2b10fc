import { execFileSync } from 'node:child_process';
import { chownSync, cpSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Child, startChild } from './child';
import type { Image } from './image';

/**
 * Runs a container with runc, as Docker and Kubernetes do, in its own process and mount namespaces. `wrap` selects its
 * network.
 */
export interface ContainerOptions {
  readonly name: string;
  /** A test folder for this container's files. */
  readonly home: string;
  /** A command prefix that runs a command in the container's network. */
  readonly wrap: readonly string[];
  readonly args?: readonly string[];
  /** Overrides the image's entrypoint. */
  readonly entrypoint?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly user?: { readonly uid: number; readonly gid: number };
  readonly capabilities?: readonly string[];
  readonly writableRoot?: boolean;
  /** Host folders, keyed by their mount point in the container. Image volumes that are not listed get a new volume. */
  readonly volumes?: Readonly<Record<string, string>>;
  /** A hosts file with the names of other containers. */
  readonly hostsFile?: string;
}

/** The first lines of any container's /etc/hosts. */
export const ownHosts = '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n';

export interface Container {
  readonly child: Child;
  /** Works like `docker exec` and Kubernetes probes. */
  exec(...command: readonly string[]): Promise<{ readonly code: number | string; readonly output: string }>;
  /** Sends the image's stop signal. Returns the exit code, or the signal that killed it after `graceMs`. */
  stop(graceMs?: number): Promise<number | string>;
}

const namespaces = ['pid', 'ipc', 'uts', 'mount'].map((type) => ({ type }));
const kernelFiles = [
  { destination: '/proc', type: 'proc', source: 'proc' },
  { destination: '/dev', type: 'tmpfs', source: 'tmpfs', options: ['nosuid', 'mode=755', 'size=65536k'] },
];

/** As in Docker, a new volume starts with the contents and owner of the image's folder. */
export function newVolume(image: Image, folder: string, inside: string): string {
  const original = path.join(image.files, inside);
  mkdirSync(path.dirname(folder), { recursive: true });
  cpSync(original, folder, { recursive: true });
  const { uid, gid } = lstatSync(original);
  chownSync(folder, uid, gid);
  return folder;
}

function specOf(image: Image, options: ContainerOptions): object {
  const { name, home, capabilities = [], user = image.user, entrypoint = image.entrypoint } = options;
  const hostsFile = options.hostsFile ?? path.join(home, 'hosts');
  if (options.hostsFile === undefined) writeFileSync(hostsFile, ownHosts);
  const volumes = { ...options.volumes };
  for (const inside of image.volumes)
    volumes[inside] ??= newVolume(image, path.join(home, 'volumes', inside), inside);
  const binds = Object.entries({ ...volumes, '/etc/hosts': hostsFile });
  const env = { ...image.env, HOSTNAME: name, ...options.env };
  return {
    ociVersion: '1.0.0',
    process: {
      user,
      args: [...entrypoint, ...(options.args ?? [])],
      env: Object.entries(env).map(([key, value]) => `${key}=${value}`),
      cwd: image.workingDir,
      capabilities: { bounding: capabilities, effective: capabilities, permitted: capabilities },
      noNewPrivileges: true,
    },
    root: { path: image.files, readonly: !options.writableRoot },
    hostname: name,
    mounts: [
      ...kernelFiles,
      ...binds.map(([destination, source]) => ({
        destination,
        source,
        type: 'bind',
        options: ['rbind', 'rw'],
      })),
    ],
    linux: { namespaces },
  };
}

export function startContainer(image: Image, options: ContainerOptions): Container {
  const { name, home, wrap } = options;
  mkdirSync(home, { recursive: true });
  writeFileSync(path.join(home, 'config.json'), JSON.stringify(specOf(image, options)));
  const id = `zoodeck-${process.pid}-${name}`;
  const state = ['--root', path.join(home, 'state')];
  const runc = (...args: readonly string[]): Child => {
    const [program = '', ...rest] = [...wrap, 'runc', ...state, ...args];
    return startChild(program, rest);
  };
  const remove = () => void execFileSync('runc', [...state, 'delete', '--force', id]);
  process.once('exit', remove);
  const child = runc('run', '--bundle', home, id);
  return {
    child,
    async exec(...command) {
      const asked = runc('exec', id, ...command);
      return { code: await asked.exited, output: asked.output() };
    },
    async stop(graceMs = 30_000) {
      const late = setTimeout(() => runc('kill', id, 'KILL'), graceMs);
      if (child.running()) await runc('kill', id, image.stopSignal).exited;
      const code = await child.exited;
      clearTimeout(late);
      process.off('exit', remove);
      remove();
      return code;
    },
  };
}
