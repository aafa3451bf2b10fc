import { singleton } from '@/lib/config/singleton';
import type { Messages } from '@/lib/i18n/messages';

/**
 * The catalogues for rendering on the server, by their URL. The layout and its client components are separate bundles,
 * and a prop between them would be copied into every page.
 */
export const serverMessages = singleton('serverMessages', () => new Map<string, Messages>());
