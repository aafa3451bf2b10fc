import { readTextFile } from '@/lib/store/files/text-file';

/** Reads a password file, without the final line break that editors add. */
export const readPassword = (file: string): string => readTextFile(file).replace(/\r?\n$/, '');
