import { nameHas, pathHas } from '@/lib/base/readable-names';
import { registeredName } from './applications/registered-name';

/** Whether a row of a change can show `wanted`, which is in lower case, for its path: stored, decoded, or as an instance. */
export function pathShows(path: string, wanted: string): boolean {
  if (pathHas(path, wanted)) return true;
  if (path.includes('%') && path.split('/').some((name) => nameHas(name, wanted))) return true;
  return registeredName(path, true)?.name.toLowerCase().includes(wanted) === true;
}
