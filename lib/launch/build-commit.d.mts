import type { BuildCommit } from '../config/host';

export function workTreeCommit(root: string, env?: NodeJS.ProcessEnv): BuildCommit | null;
export function gitUrlCommit(urls: string): BuildCommit | null;
