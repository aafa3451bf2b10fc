import { singleton } from '@/lib/config/singleton';

/** Drops a singleton or a `perCluster` table that its module does not export. */
export function dropSingleton(name: string): void {
  singleton(name, () => null).drop();
}

export function dropAllSingletons(): void {
  (Reflect.get(globalThis, Symbol.for('zoodeck.singletons')) as Map<string, unknown>).clear();
}
