import { joinPath, pathError } from '@/lib/protocol/path';

/**
 * Returns the path of a participant's znode, whose name is the id. An invalid name is rejected rather than encoded,
 * because other programs would then see a different id.
 */
export function znodeOfId(parent: string, id: string, reserved: readonly string[] = []): string {
  const fault = reserved.includes(id) ? 'the recipe uses this name itself' : nameError(id);
  if (fault === null) return joinPath(parent, id);
  const encoded = encodeURIComponent(id);
  const advice = nameError(encoded) === null && encoded !== id ? ` Use ${JSON.stringify(encoded)}.` : '';
  throw new RangeError(`The id ${JSON.stringify(id)} cannot be the name of a znode: ${fault}.${advice}`);
}

function nameError(id: string): string | null {
  if (id === '') return 'it is empty';
  if (id.includes('/')) return 'it has a slash';
  return pathError(`/${id}`);
}
