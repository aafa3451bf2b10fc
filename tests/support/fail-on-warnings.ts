import { afterAll } from 'vitest';
import { takeWarnings } from './node-warnings';

// This is the first setup file, so its hook runs after all others.
afterAll(async () => {
  const warnings = await takeWarnings();
  if (warnings.length > 0) throw new Error(`Node printed warnings:\n${warnings.join('\n')}`);
});
