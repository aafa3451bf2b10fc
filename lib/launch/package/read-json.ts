import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The fields of a package.json that packaging reads. */
export interface Manifest {
  name: string;
  version: string;
  description: string;
  license: string;
  dependencies?: Record<string, string>;
}

export const readJson = (...names: string[]): unknown =>
  JSON.parse(readFileSync(path.join(...names), 'utf8'));

export const readManifest = (...folder: string[]) => readJson(...folder, 'package.json') as Manifest;
