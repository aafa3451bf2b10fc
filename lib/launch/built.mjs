// Replaces build.ts in an installed package, where everything is already built (lib/launch/package/pack.ts).
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));
export const consoleRoot = fileURLToPath(new URL('../../dist/console', import.meta.url));
export const launcherUrl = new URL('../../dist/launch/main.js', import.meta.url).href;
export const checkout = false;
export const start = 'zoodeck';
export const commit = () =>
  JSON.parse(readFileSync(new URL('../../dist/commit.json', import.meta.url), 'utf8'));

export async function buildBundles() {}
export const isConsoleBuilt = () => true;
export async function buildConsole() {}
