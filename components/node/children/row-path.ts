import { joinPath } from '@/lib/protocol/path';

/** A row is a child's name, or the path of a Dubbo instance that is listed with the children. No name has a slash. */
export const rowPath = (parent: string, name: string): string =>
  name.startsWith('/') ? name : joinPath(parent, name);
