/** The browser's counterpart of `pause` in lib/client, which pages may not import. */
export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
