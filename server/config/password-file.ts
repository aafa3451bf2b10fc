import { readTextFile } from '@/lib/store/files/text-file';

/** The password that a file holds: all of it but the end of its last line, with which editors close a file. */
export const readPassword = (file: string): string => readTextFile(file).replace(/\r?\n$/, '');
