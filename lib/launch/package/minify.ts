// Minifies the package's server code, so that the installation needs less disk.
// Joining Next's chunks would save more, but depends on a format that Next's releases change.
import { readFileSync, writeFileSync } from 'node:fs';
import { transform, type TransformOptions } from 'esbuild';
import { filesBelow } from '../build-fingerprint.ts';

/**
 * Licence comments stay, and so do the names of functions and classes, for the stack traces in the log. Node prints the
 * whole line of an uncaught error, so lines stay short.
 */
const options: TransformOptions = {
  minify: true,
  keepNames: true,
  lineLimit: 500,
  charset: 'utf8',
  legalComments: 'inline',
};

export async function minifyScripts(folder: string) {
  const scripts = filesBelow(folder).filter((file) => file.endsWith('.js'));
  const work = scripts.map(async (file) => {
    const code = readFileSync(file, 'utf8');
    // A smaller file takes one block of the disk either way.
    if (code.length <= 4096) return;
    const minified = (await transform(code, options)).code;
    if (minified.length < code.length * 0.9) writeFileSync(file, minified);
  });
  await Promise.all(work);
}
