/** Limits that pages and server share. This file has no schema, so browsers load no parser with it. */
export const watchesPerStreamMax = 200;
export const childrenPageMax = 20_000;
export const statsPageMax = 200;
/** One request for a table's values has at most this many znodes, and omits values above this size. */
export const listedValuesMax = 100;
export const listedValueBytesMax = 2_048;
/** The longest value that is read to find an instance or a Dubbo rule in it. */
export const instanceBytesMax = 32_768;
export const overridesMax = 100;
/** The values that one transaction sets. */
export const setValuesMax = 100;
/** The entries of an ACL that is set. More would not fit into the body of a request. */
export const aclEntriesMax = 2_000;
/** A TTL has 40 bits of milliseconds: almost 35 years. */
export const ttlMsMax = 2 ** 40 - 1;
/** The maximum number of missing parents that one request creates. */
export const parentsMax = 50;
/** For a note in the timeline. */
export const noteLengthMax = 2_000;
export const changesPageMax = 200;
/** Subtrees in one job or exported file. */
export const jobRootsMax = 500;
export const backupKeepMax = 1_000;
export const backupNameMax = 60;
export const backupPathsMax = 50;
/** The largest value that fits into one request as base64. */
export const valueBytesMax = 11 * 1_048_576;
/** Limits for a cluster's protobuf schema files. */
export const protoFileBytesMax = 2 * 1_048_576;
export const protoFilesMax = 200;

export const tokenNameMax = 100;
export const tokenDaysMax = 3_650;
/** The number of individually selected paths in one sync. Whole lists have no limit. */
export const syncPathsMax = 5_000;
export const comparisonRulesMax = 200;
export const comparisonNameMax = 100;

/** The number of changes in a plan that can be exported as commands. */
export const planCommandsMax = 100;

/** How long a rolling restart may wait for one member. */
export const returnSecondsMax = 7_200;

/** Only this much of the end of a member's log is read. */
export const logTailChars = 1_048_576;
/** The greatest age that a cleanup can ask for, in days. */
export const cleanupDaysMax = 36_500;

/** The largest snapshot that can be uploaded. */
export const snapshotUploadBytesMax = 4 * 1_024 ** 3;

/** The range of the retention of a recorder's snapshots and logs. */
export const restoreLimits = { hoursMax: 24 * 3_650, bytesMin: 16 * 1_024 ** 2, bytesMax: 2 ** 50 };
/** The most data folders in one download. */
export const recoveryMembersMax = 32;

/** If the console cannot list all locks in the background, it monitors this many that users opened. */
export const followedLocksMax = 20;
