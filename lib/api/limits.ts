/** Limits that pages and server share. This file has no schema, so browsers load no parser with it. */
export const watchesPerStreamMax = 200;
export const childrenPageMax = 20_000;
export const statsPageMax = 200;
/** A time to live has 40 bits of milliseconds: almost 35 years. */
export const ttlMsMax = 2 ** 40 - 1;
/** Parents that one creation may make. */
export const parentsMax = 50;
/** Characters of a note in the timeline. */
export const noteLengthMax = 2_000;
export const changesPageMax = 200;
/** Subtrees in one job or exported file. */
export const jobRootsMax = 500;
export const backupKeepMax = 1_000;
export const backupNameMax = 60;
export const backupPathsMax = 50;
/** A value that a page sends: in base64 it fits into one request. */
export const valueBytesMax = 11 * 1_048_576;
/** Files with protobuf messages, of a cluster. */
export const protoFileBytesMax = 2 * 1_048_576;
export const protoFilesMax = 200;

/** Of a token. */
export const tokenNameMax = 100;
export const tokenDaysMax = 3_650;
/** Single lines of a comparison that one plan brings over; a whole list may have any number. */
export const broughtLinesMax = 5_000;
export const comparisonRulesMax = 200;
export const comparisonNameMax = 100;

/** Changes of a plan that are written out as commands. */
export const planCommandsMax = 100;

/** How long a rolling restart may wait for one member. */
export const returnSecondsMax = 7_200;
