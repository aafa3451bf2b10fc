import { isUtf8 } from 'node:buffer';
import fs from 'node:fs';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { fileText, foreignText, type FileDecoder } from '@/lib/base/file-text';

/** Reads hand-written files. */

/** Throws a `FileEncodingError` unless the file is UTF-8 or has a byte order mark. */
export const readTextFile = (file: string): string => fileText(fs.readFileSync(file));

export const readForeignFile = (file: string): string => foreignText(fs.readFileSync(file));

/** For zoo.cfg and Apache's other properties files. Java reads them as Latin-1, so any bytes are valid. */
export const zooCfgText: FileDecoder = (bytes) =>
  getBOMEncoding(bytes) !== null || isUtf8(bytes)
    ? foreignText(bytes)
    : Buffer.from(bytes).toString('latin1');

export const readZooCfg = (file: string): string => zooCfgText(fs.readFileSync(file));
