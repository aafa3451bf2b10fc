import fs from 'node:fs';
import { headOf } from './data-files';

/** A missing or damaged epoch file counts as 0. */
export function epochIn(file: string): number {
  const text = fs.existsSync(file) ? headOf(file).toString('latin1').trim() : '';
  return /^\d{1,10}$/.test(text) && Number(text) < 2 ** 31 ? Number(text) : 0;
}
