/** The differences from each stored surface that are intended. Give a reason for each, and name it in the changelog. */
export const acceptedBreaks: Readonly<Record<string, readonly string[]>> = {
  '0.6.0-programs': [
    // Batching delayed locks on busy sessions. Releases before 0.6.0 did not batch.
    'default of zoo.cfg server readBatching changed from true to false',
  ],
};
