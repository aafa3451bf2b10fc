/** Puts the phrase of Apache's log for an event, if it has one, before the server's own sentence. */
export const withPhrase = (phrase: string | undefined, sentence: string): string =>
  phrase === undefined ? sentence : `${phrase} ${sentence}`;
