import { z } from 'zod';
import { rolePermissions } from '../permissions';

/** The JSON columns of access.db. Jobs and saved comparisons store the same values with their author. */

const names = z.array(z.string());

export const storedGroups = names;
export const storedLoginFacts = z.record(z.string(), z.string());
export const storedAuditDetails = z.record(z.string(), z.unknown());

/** No field has a default, because a missing limit would grant more. */
export const storedTokenLimits = z.looseObject({
  can: z.array(z.enum(rolePermissions)),
  clusters: names.nullable(),
  paths: names.nullable(),
});
