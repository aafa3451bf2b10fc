import { fileURLToPath } from 'node:url';

/** Inputs from the field lie beside the checkout, never in it. Without them `npm run test:system` leaves out the project `field`. */
export const fieldCases = fileURLToPath(new URL('../../../shared/cases', import.meta.url));

/** Inputs for the console that it is known to fail on. Each gets its test with its fix. */
export const unfixedCases = [
  'delete-name-with-blanks',
  'import-toml-sections',
  'names-that-look-alike',
  'value-marathon-entry',
  'value-xml-blanks',
];
