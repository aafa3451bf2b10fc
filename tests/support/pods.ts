import {
  chownSync,
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import type { MemberNetwork } from '../faults/network';
import { type Container, type ContainerOptions, startContainer } from './container';
import type { Image } from './image';
import {
  environmentOf,
  type Files,
  filesOf,
  type ProbeName,
  type Sources,
  type StatefulSet,
} from './kubernetes';

/** Starts the pods of a StatefulSet as the kubelet does, and runs the probes from their manifests. */

export interface Pod {
  readonly container: Container;
  /** Updates the mounted ConfigMaps and Secrets. */
  update(sources: Sources): void;
  /** Whether the kubelet would count the probe as passed, and the probe's output. */
  probe(name: ProbeName): Promise<{ readonly passed: boolean; readonly output: string }>;
}

/** Where a pod runs: its network node, and a hosts file with the names in the cluster's DNS. */
export interface Placement {
  readonly home: string;
  readonly network: MemberNetwork;
  readonly node: number;
  readonly hostsFile: string;
  readonly sources: Sources;
}

/** Creates a volume as a container with this `fsGroup` would see it. */
function volumeOf(folder: string, group: number): string {
  mkdirSync(folder, { recursive: true });
  chownSync(folder, 0, group);
  chmodSync(folder, 0o2775);
  return folder;
}

/** Like the kubelet, links each file through `..data`, so that one rename replaces them all. */
function project(folder: string, files: Files, group: number, mode = 0o644): void {
  mkdirSync(folder, { recursive: true });
  const version = mkdtempSync(path.join(folder, '..version-'));
  for (const one of [folder, version]) chmodSync(one, 0o755);
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(version, name);
    writeFileSync(file, text);
    chownSync(file, 0, group);
    chmodSync(file, mode);
    if (!readdirSync(folder).includes(name)) symlinkSync(`..data/${name}`, path.join(folder, name));
  }
  symlinkSync(path.basename(version), path.join(folder, '..data_tmp'));
  renameSync(path.join(folder, '..data_tmp'), path.join(folder, '..data'));
}

/** Starts the containers from the chart's values in the pod's network. All use `image`, and none is awaited. */
export function startSidecars(image: Image, set: StatefulSet, where: Placement): Container[] {
  const { initContainers = [], containers, securityContext } = set.spec.template.spec;
  const [, ...others] = containers;
  return [...initContainers, ...others].map(({ name, command }) =>
    startContainer(image, {
      name,
      home: path.join(where.home, name),
      entrypoint: command,
      hostsFile: where.hostsFile,
      wrap: where.network.wrap(where.node),
      user: { uid: securityContext.runAsUser, gid: securityContext.runAsGroup },
    }),
  );
}

export function startPod(image: Image, set: StatefulSet, ordinal: number, where: Placement): Pod {
  const name = `${set.metadata.name}-${ordinal}`;
  const home = path.join(where.home, name);
  const { containers, securityContext } = set.spec.template.spec;
  const [spec] = containers;
  const volumes = spec.volumeMounts.map((mount) => [
    mount.mountPath,
    volumeOf(path.join(home, 'volumes', mount.name), securityContext.fsGroup),
  ]);
  const update = (sources: Sources): void => {
    for (const volume of set.spec.template.spec.volumes) {
      const files = filesOf(volume, sources);
      const folder = path.join(home, 'volumes', volume.name);
      if (files !== null) project(folder, files, securityContext.fsGroup, volume.secret?.defaultMode);
    }
  };
  update(where.sources);
  const options: ContainerOptions = {
    name,
    home,
    args: spec.args,
    hostsFile: where.hostsFile,
    wrap: where.network.wrap(where.node),
    env: environmentOf(set, ordinal),
    user: { uid: securityContext.runAsUser, gid: securityContext.runAsGroup },
    writableRoot: !spec.securityContext.readOnlyRootFilesystem,
    volumes: Object.fromEntries(volumes),
  };
  const container = startContainer(image, options);
  return {
    container,
    update,
    async probe(which) {
      const probe = spec[which];
      if ('exec' in probe) {
        const { code, output } = await container.exec(...probe.exec.command);
        return { passed: code === 0, output };
      }
      const port = spec.ports.find((one) => one.name === probe.httpGet.port)?.containerPort;
      const url = `http://${where.network.address(where.node)}:${port}${probe.httpGet.path}`;
      const answer = await fetch(url, { signal: AbortSignal.timeout(10_000) });
      return { passed: answer.status >= 200 && answer.status < 400, output: await answer.text() };
    },
  };
}
