import { joinPath } from '@/lib/protocol/path';
import type { Subject } from '../lens';
import { namedSubject } from '../subjects';

export const collectionSubject = (root: string, name: string): Subject =>
  namedSubject('collection', name, joinPath(root, `collections/${name}`));
