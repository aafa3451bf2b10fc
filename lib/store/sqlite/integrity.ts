import { pathToFileURL } from 'node:url';
import { connectDatabase } from './driver';

/** `unread`: the file is locked, gone or may not be read, which says nothing about its content. */
export type Integrity = 'sound' | 'damaged' | 'unread';

export interface IntegrityResult {
  readonly file: string;
  readonly integrity: Integrity;
  readonly ms: number;
}

export const isDamageCode = (code: unknown): boolean => /^SQLITE_(CORRUPT|NOTADB)/.test(String(code));

/**
 * Reads the whole file and blocks meanwhile, so the console runs it in a process of its own. It writes no data. It finds a
 * broken structure, but not a wrong byte inside a value.
 */
export function checkIntegrity(file: string): Integrity {
  try {
    using db = connectDatabase(`${pathToFileURL(file).href}?mode=ro`, { timeout: 2_000 });
    const [row] = db.prepare<[string]>('PRAGMA quick_check(1)').raw().all();
    return row?.[0] === 'ok' ? 'sound' : 'damaged';
  } catch (error) {
    return isDamageCode((error as { code?: unknown }).code) ? 'damaged' : 'unread';
  }
}
