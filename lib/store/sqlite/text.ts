/** A string literal, for statements that run without parameters. */
export const sqlText = (text: string): string => `'${text.replaceAll("'", "''")}'`;
