import { fileURLToPath } from 'node:url';

/**
 * Real-world inputs are stored next to the checkout, never in it. Without them `npm run test:system` skips the `field`
 * project.
 */
export const fieldCases = fileURLToPath(new URL('../../../shared/cases', import.meta.url));
