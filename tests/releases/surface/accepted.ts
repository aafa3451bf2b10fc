// A member without these did not start, and a standalone server does not use them.
const limits = [
  'default of zoo.cfg ensemble initLimit changed from 0 to 10',
  'default of zoo.cfg ensemble syncLimit changed from 0 to 5',
];

// A number of clients is no sign of a fault, so this reason is no longer sent. Readers of the others are not affected.
const reasons = [
  'GET /api/clusters/{cluster}/overview reply.criteria[].because can no longer be "limitUnseen"',
];

// The setting always accepted capitals. Only its JSON Schema did not.
const buckets = [
  'zoodeck.yaml.backupDestinations[].bucket pattern changed from "^[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]$" to "^[a-zA-Z0-9][a-zA-Z0-9._-]{1,61}[a-zA-Z0-9]$"',
];

/** The differences from each stored surface that are intended. Give a reason for each, and name it in the changelog. */
export const acceptedBreaks: Readonly<Record<string, readonly string[]>> = {
  '0.6.0-programs': [...reasons, ...limits, ...buckets],
  '0.7.0-programs': [...reasons, ...limits, ...buckets],
  '0.8.0-programs': [...reasons, ...buckets],
};
