/** Separate from the schemas, so that the browser does not load their parser. */
export const previewIdsMax = 30;
export const searchLengthMax = 1_000;
