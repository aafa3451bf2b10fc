/**
 * The header for the reason of a change, as percent-encoded UTF-8. This file is separate so that browsers load no zod.
 */
export const reasonHeader = 'x-zoodeck-reason';
export const reasonLengthMax = 500;
