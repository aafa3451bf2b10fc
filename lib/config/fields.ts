import { z } from 'zod';
import { subtreePath } from '@/lib/api/common';

export const filePath = z.string().min(1).max(4096);

const environmentName = z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, {
  error: 'must be the name of an environment variable, never the secret itself',
});

/** Names the variable or file that contains a secret. */
export const secretReference = { secretEnv: environmentName.optional(), secretFile: filePath.optional() };

/** A map whose keys are paths, each for its subtree. */
export const bySubtree = <Value extends z.ZodType>(value: Value) =>
  z.record(z.string(), value).superRefine((map, context) => {
    for (const path of Object.keys(map))
      for (const { message } of subtreePath.safeParse(path).error?.issues ?? [])
        context.addIssue({ code: 'custom', path: [path], message, input: path });
  });
