export const newestNode: string;
export const imageNode: string;
export function nodeOfVersion(version: string): Promise<string>;
