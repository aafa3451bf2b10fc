import { fileURLToPath } from 'node:url';

/** Sample files from other systems are beside the checkout, never in it. Without them, the subject `samples` is left out. */
export const fieldCases = fileURLToPath(new URL('../../../shared/cases', import.meta.url));
