import type { Messages } from './messages';

const holder = globalThis as Record<symbol, Map<string, Messages> | undefined>;

/**
 * The catalogues for rendering on the server, by their URL. The layout and its client components are separate bundles,
 * and a prop between them would be copied into every page.
 */
export const serverMessages: Map<string, Messages> = (holder[Symbol.for('zoodeck.messages')] ??= new Map());
