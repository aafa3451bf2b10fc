/** In explanations, text between backticks is code. If it names a setting or a four-letter word, it becomes a link. */

export type Word = readonly [name: string, sentence: string, ...more: string[]];
/** Explains a setting or a four-letter word. Their names are not translated. */
export type Entry = readonly [sentence: string, ...more: string[]];
