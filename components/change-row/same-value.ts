import type { NodeImage } from '@/lib/api/changes';

/** A masked or unreadable value has no hash. Only its version can then show that it was not written. */
export const hasSameValue = (one: NodeImage, other: NodeImage): boolean =>
  [one, other].some(({ dataHash, dataOmitted }) => dataHash === null && dataOmitted !== null)
    ? one.version !== null && one.version === other.version && one.dataLength === other.dataLength
    : one.dataHash === other.dataHash;
