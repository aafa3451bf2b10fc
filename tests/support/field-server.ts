import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { startChild, type Child } from './child';
import { fieldCases } from './field-cases.ts';
import { root } from './member';
import { freePorts } from './ports';
import { until } from './wait';

/** Real-world configuration folders, copied with their own ports and data folders, and started as operators do. */

const usualPorts = /\b(?:337|463)\d\d\b/g;

/**
 * Copies the case into `folder`, and returns the free ports that replace those in its `files`, lowest first. Relative
 * data folders and those below /var/tmp become folders in `home`.
 */
export async function copyCase(
  name: string,
  folder: string,
  home: string,
  files: readonly string[] = ['zoo.cfg'],
): Promise<number[]> {
  cpSync(path.join(fieldCases, 'server', name), folder, { recursive: true });
  const texts = files.map((file) => readFileSync(path.join(folder, file), 'utf8'));
  const named = [...new Set(texts.join('\n').match(usualPorts))].sort();
  const ports = await freePorts(named.length);
  files.forEach((file, index) => {
    const text = texts[index]!.replace(usualPorts, (port) => `${ports[named.indexOf(port)]}`);
    const dataDir = path.join(home, files.length === 1 ? 'data' : `data-${index + 1}`);
    writeFileSync(path.join(folder, file), text.replace(/^dataDir=.*$/m, `dataDir=${dataDir}`));
  });
  return ports;
}

/** Resolves when the server serves or has exited. */
export async function startServer(
  script: string,
  args: string[],
  cwd: string,
  env: Record<string, string> = {},
): Promise<Child> {
  const child = startChild(path.join(root, 'server/bin', script), args, { cwd, env });
  await until('the server serves or ended', () =>
    child.output().includes('Serving clients') || !child.running() ? true : undefined,
  );
  return child;
}
