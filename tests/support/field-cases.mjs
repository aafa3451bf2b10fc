import { fileURLToPath } from 'node:url';

/** Inputs from the field lie beside the checkout, never in it. Without them `npm run test:system` leaves out the project `field`. */
export const fieldCases = fileURLToPath(new URL('../../../shared/cases', import.meta.url));
