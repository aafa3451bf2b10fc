import type { BuildCommit } from '../config/host';

/** Absolute path of the project. */
export const root: string;
export const consoleRoot: string;
export const checkout: boolean;
export const start: string;
export const launcherUrl: string;
export function commit(): BuildCommit | null;
export function buildBundles(): Promise<void>;
export function isConsoleBuilt(): boolean;
export function buildConsole(stop?: AbortSignal): Promise<void>;
