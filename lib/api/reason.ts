/** The header for a change's reason, as percent-encoded UTF-8. It has its own file, so browsers load no zod. */
export const reasonHeader = 'x-zoodeck-reason';
export const reasonLengthMax = 500;
