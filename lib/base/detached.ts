/** Returns a copy of a text that is kept. A substring keeps its whole source alive, which may be all paths of a batch. */
export const detached = (text: string): string => ` ${text}`.slice(1);
