import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { singleton } from '@/lib/config/singleton';

/** Describes the current request for the audit log. The route wrapper fills it in. */
export interface AuditContext {
  act: string;
  cluster: string | null;
  paths: readonly string[];
  /** For the line of a `settingsRoute`. Never a secret. */
  details?: Readonly<Record<string, unknown>>;
  /** True once the request has been logged, which prevents a duplicate line. */
  isLogged: boolean;
}

const storage = singleton('auditContext', () => new AsyncLocalStorage<AuditContext>());

export const newAuditContext = (): AuditContext => ({
  act: 'request',
  cluster: null,
  paths: [],
  isLogged: false,
});

export function withAuditContext<T>(context: AuditContext, work: () => T): T {
  return storage().run(context, work);
}

/** Outside a request, returns a throwaway object. */
export function currentAuditContext(): AuditContext {
  return storage().getStore() ?? newAuditContext();
}

/** Sets the affected znodes of a request whose query and body do not name them. */
export function setAuditPaths(paths: readonly string[]): void {
  currentAuditContext().paths = paths;
}

/** Returns the znodes in the `path` and `paths` fields of a query or body. */
export function pathsIn(...inputs: readonly unknown[]): readonly string[] {
  for (const input of inputs) {
    if (typeof input !== 'object' || input === null) continue;
    const { path, paths } = input as { path?: unknown; paths?: unknown };
    const named = [path, paths].flat().filter((one): one is string => typeof one === 'string');
    if (named.length > 0) return named;
  }
  return [];
}
