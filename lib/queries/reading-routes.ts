/** The routes whose replies name clients. A new label changes them. */
export const clientRoutes = [
  'GET clusters/[cluster]/sessions/[id]',
  'GET clusters/[cluster]/client',
  'GET clusters/[cluster]/client-names',
] as const;

/** The routes whose replies derive from the last reading of the members' sessions and watches. */
export const readingRoutes = [
  ...clientRoutes,
  'GET clusters/[cluster]/watches',
  'GET clusters/[cluster]/watchers',
  'GET clusters/[cluster]/lock-list',
  'GET clusters/[cluster]/locks',
] as const;
