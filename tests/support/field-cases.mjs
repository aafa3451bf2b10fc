import { fileURLToPath } from 'node:url';

/** Sample files from other systems are beside the checkout, never in it. Without them, `npm run test:system` leaves out their tests. */
export const fieldCases = fileURLToPath(new URL('../../../shared/cases', import.meta.url));
