import { readTextFile } from '@/lib/store/files/text-file';

/**
 * Reads a key store's password file, without the final line end, as Apache does. Spaces and further lines stay, because
 * the store shows whether they belong to the password (see `spellingsOf`). A store may also have an empty password.
 */
export const readPassword = (file: string): string => readTextFile(file).replace(/\r?\n$/, '');
