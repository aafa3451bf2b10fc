/** The key to press before a page's letter. */
export const pagePrefix = 'g';
const chordMs = 1_200;

/** Detects the shortcut for a page: `g`, quickly followed by a letter. */
export class PageChord {
  private since = -Infinity;

  /** Returns the key if it follows the prefix in time, or else null. `timeMs` counts from the page load. */
  press(key: string, timeMs: number): string | null {
    const follows = timeMs - this.since < chordMs;
    this.since = key === pagePrefix ? timeMs : -Infinity;
    return follows ? key : null;
  }
}
