import { z } from 'zod';

export const filePath = z.string().min(1).max(4096);

const environmentName = z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, {
  error: 'must be the name of an environment variable, never the secret itself',
});

/** Names the variable or file that contains a secret. */
export const secretReference = { secretEnv: environmentName.optional(), secretFile: filePath.optional() };
