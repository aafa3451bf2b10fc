/**
 * How explanations are written. Text between backticks is code; where it names a setting or a four-letter word, the page
 * makes a link of it.
 */

/** A word: what it is called, what it is in one sentence, and further paragraphs. */
export type Word = readonly [name: string, sentence: string, ...more: string[]];
/** The same of a setting or a four-letter word, which has one name in all languages. */
export type Entry = readonly [sentence: string, ...more: string[]];
