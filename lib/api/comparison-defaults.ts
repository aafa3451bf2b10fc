/** What a comparison includes unless the request says otherwise. The page, the API and zkData share it. */
export const comparisonDefaults = {
  /** Ephemerals and /zookeeper. */
  all: false,
  /** Environments have their own users, so ACLs are only counted. */
  includeAcls: false,
  includeLayout: false,
};
