/**
 * A unique placeholder for the base path. Next writes it into every URL, and rewrite.ts replaces it with each request's
 * actual base path, so that one build works under any.
 */
export const builtBasePath = '/zoodeck-base-path';
