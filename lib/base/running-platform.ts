/** Turbopack decides a condition on `process.platform` during the build, but the same package runs on every system. */
export const runningPlatform = (): NodeJS.Platform => Reflect.get(process, 'platform');
