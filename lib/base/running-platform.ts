/** Turbopack decides a condition on `process.platform` during the build, but the same package runs on every system. */
export const runningPlatform = (): string =>
  (Reflect.get(globalThis, 'process') as { platform: string }).platform;
