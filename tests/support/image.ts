import { copyFileSync, cpSync, mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runToEnd } from './child';
import { root } from './member';
import { imageNode, nodeOfVersion } from './node-versions.ts';

/** The Dockerfile's image, built with buildah, which needs no daemon and no privileges beyond root's. */
export interface Image {
  /** The folder with the image's files. */
  readonly files: string;
  readonly env: Readonly<Record<string, string>>;
  readonly entrypoint: readonly string[];
  readonly healthCheck: readonly string[];
  readonly user: { readonly uid: number; readonly gid: number };
  readonly volumes: readonly string[];
  readonly workingDir: string;
  readonly stopSignal: string;
}

const buildMsMax = 1_800_000;
const certificates = '/etc/ssl/certs/ca-certificates.crt';
const debian =
  'base-files,base-passwd,bash,coreutils,dash,findutils,grep,libatomic1,libc-bin,libstdc++6,mawk,sed,util-linux';

/** Builds images in its own storage below `home`. */
export class ImageBuilder {
  private readonly storage: readonly string[];

  constructor(private readonly home: string) {
    this.storage = ['--root', path.join(home, 'storage'), '--runroot', path.join(home, 'run')];
  }

  private async buildah(...args: readonly string[]): Promise<string> {
    const options = { timeoutMs: buildMsMax };
    return (await runToEnd('buildah', [...this.storage, ...args], options)).trim();
  }

  /**
   * Builds a substitute for the Dockerfile's `node:*-slim` base: Debian's packages, the newest Node, and this machine's
   * npm.
   */
  async buildBase(name: string): Promise<void> {
    const files = path.join(this.home, 'base');
    mkdirSync(files, { recursive: true });
    const merged = '--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr';
    await runToEnd('mmdebstrap', [
      '--quiet',
      '--variant=extract',
      merged,
      `--include=${debian}`,
      'bookworm',
      files,
    ]);
    // Extracting a package runs none of its scripts, one of which makes this link.
    symlinkSync('mawk', path.join(files, 'usr/bin/awk'));
    const local = path.join(files, 'usr/local');
    for (const folder of ['bin', 'lib/node_modules'])
      mkdirSync(path.join(local, folder), { recursive: true });
    copyFileSync(path.join(await nodeOfVersion(imageNode), 'node'), path.join(local, 'bin/node'));
    const npm = path.resolve(realpathSync((await runToEnd('which', ['npm'])).trim()), '../..');
    cpSync(npm, path.join(local, 'lib/node_modules/npm'), { recursive: true });
    symlinkSync('../lib/node_modules/npm/bin/npm-cli.js', path.join(local, 'bin/npm'));
    mkdirSync(path.dirname(path.join(files, certificates)), { recursive: true });
    copyFileSync(certificates, path.join(files, certificates));
    writeFileSync(path.join(files, 'etc/nsswitch.conf'), 'hosts: files dns\n');
    const container = await this.buildah('from', 'scratch');
    await this.buildah('copy', '--quiet', container, files, '/');
    const searched = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
    await this.buildah(
      'config',
      '--env',
      searched,
      '--env',
      `NODE_EXTRA_CA_CERTS=${certificates}`,
      container,
    );
    await this.buildah('commit', '--quiet', '--rm', container, name);
    rmSync(files, { recursive: true });
  }

  async build(base: string, name: string): Promise<Image> {
    await this.buildFrom(base, '--tag', name);
    return this.open(name);
  }

  private async buildFrom(base: string, ...options: readonly string[]): Promise<void> {
    // Only Docker's format has a health check.
    const always = ['--isolation', 'chroot', '--pull-never', '--format', 'docker'];
    await this.buildah('build', ...always, '--build-arg', `BASE=localhost/${base}`, ...options, root);
  }

  private async mount(name: string): Promise<string> {
    return this.buildah('mount', await this.buildah('from', '--pull-never', name));
  }

  private async open(name: string): Promise<Image> {
    const files = await this.mount(name);
    const { config } = JSON.parse(await this.buildah('inspect', '--type', 'image', name)).Docker;
    const [uid, gid] = config.User.split(':').map(Number);
    return {
      files,
      env: Object.fromEntries(config.Env.map((line: string) => /^([^=]*)=(.*)$/s.exec(line)!.slice(1))),
      entrypoint: config.Entrypoint,
      healthCheck: config.Healthcheck.Test.slice(1),
      user: { uid, gid },
      volumes: Object.keys(config.Volumes),
      workingDir: config.WorkingDir,
      stopSignal: config.StopSignal,
    };
  }

  async remove(): Promise<void> {
    await this.buildah('umount', '--all');
    await this.buildah('rm', '--all');
    rmSync(this.home, { recursive: true, force: true });
  }
}
