import 'server-only';

/**
 * Limits the long-lived streams per browser. Over HTTP/1.1, all tabs share six connections to a host. Additional tabs
 * poll with short responses, which leaves connections for pages and changes.
 */

/** Set by the pages. Programs have no such cookie, and always keep their connection. */
const browserCookie = /(?:^|; )zoodeck_browser=([\w-]{1,64})(?:;|$)/;
export const heldMax = 3;

export class HeldStreams {
  private readonly byBrowser = new Map<string, number>();

  /** Counts a stream until the returned function is called. Returns null if its browser is at the limit. */
  hold(cookies: string | null): (() => void) | null {
    const browser = browserCookie.exec(cookies ?? '')?.[1];
    if (browser === undefined) return () => undefined;
    const count = this.byBrowser.get(browser) ?? 0;
    if (count >= heldMax) return null;
    this.byBrowser.set(browser, count + 1);
    let isHeld = true;
    return () => {
      if (!isHeld) return;
      isHeld = false;
      const left = this.byBrowser.get(browser)! - 1;
      if (left === 0) this.byBrowser.delete(browser);
      else this.byBrowser.set(browser, left);
    };
  }
}
