import type { Page } from 'playwright-core';

export interface ReplyBody {
  readonly url: string;
  readonly text: string;
}

/**
 * Collects the replies that a page receives completely. Reading must not begin at the event `response`: if another page
 * is loaded before the body has arrived, Playwright waits for it forever.
 */
export function collectBodies(page: Page): () => Promise<ReplyBody[]> {
  const bodies: Promise<ReplyBody[]>[] = [];
  page.on('requestfinished', (request) => {
    const read = async (): Promise<ReplyBody[]> => {
      const response = (await request.response())!;
      return [{ url: request.url(), text: await response.text() }];
    };
    // A redirect has no body, and the browser discards those of an earlier page.
    bodies.push(read().catch(() => []));
  });
  return async () => (await Promise.all(bodies)).flat();
}
