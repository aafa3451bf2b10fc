import { storeInsteadError } from '../imported';

/** Recognizes common file types that cannot be imported as znodes, by their first bytes. */

const toUnpack = 'is an unsupported archive; unpack it, and pack the files as a zip';
const toSave = 'is an Excel or Word file; save it as CSV UTF-8, with the columns path and value';
const signatures: readonly (readonly [start: string, what: string])[] = [
  ['\xd0\xcf\x11\xe0', toSave],
  ['7z\xbc\xaf', toUnpack],
  ['Rar!\x1a', toUnpack],
  ['\xfd7zXZ', toUnpack],
  ['\x28\xb5\x2f\xfd', toUnpack],
  ['BZh91AY', toUnpack],
  ['%PDF-', 'is a PDF'],
  ['ZKSN\0', 'is a snapshot of a ZooKeeper server, which only a server can load'],
  ['ZKLG\0', 'is a transaction log of a ZooKeeper server, which only a server can load'],
];
const tarMark = { at: 257, text: 'ustar' };

export function rejectKnownFileTypes(bytes: Uint8Array): void {
  const head = Buffer.from(bytes.subarray(0, 512)).toString('latin1');
  const isTar = head.startsWith(tarMark.text, tarMark.at) && head.includes('\0');
  const what = isTar ? toUnpack : signatures.find(([start]) => head.startsWith(start))?.[1];
  if (what !== undefined) throw storeInsteadError(`it ${what}`);
}
