import 'server-only';

/**
 * Which streams keep their connection. Over HTTP/1.1 a browser opens six connections to one host, all its tabs together: tabs
 * beyond a few get their events in short answers, so that the others leave room for pages and changes.
 */

/** Set by the pages; programs that read a stream have none, and always keep their connection. */
const browserCookie = /(?:^|; )zoodeck_browser=([\w-]{1,64})(?:;|$)/;
export const heldMax = 3;

export class HeldStreams {
  private readonly byBrowser = new Map<string, number>();

  /** Counts a stream in until the returned function is called; null where its browser has as many as it may have. */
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
