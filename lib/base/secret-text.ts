/**
 * Finds the secret in the text of a file or of standard input. Editors and shells add line ends, blank lines and spaces:
 * `echo word > file` writes "word " on Windows. Line ends and blank lines are never part of a secret.
 */

/** `fault` follows the name of the file in a sentence, and never quotes the text. An empty text has the secret ''. */
export type SecretText = { readonly secret: string } | { readonly fault: string };

/** For a token, a URL or a key, whose format has no spaces around it. */
export const tokenIn = (text: string): string => text.trim();

/** A password may really end in a space, so that is not guessed. `exactInput` names where it would be taken as it is. */
export function passwordIn(text: string, exactInput: string): SecretText {
  const lines = new Set(text.split(/[\r\n]/).filter((line) => line.trim() !== ''));
  const [secret = ''] = lines;
  if (lines.size > 1) return { fault: `has ${lines.size} different lines, but must have only the secret` };
  if (secret === secret.trimEnd()) return { secret };
  return {
    fault: `has a space or a tab after the secret. Remove it, or use ${exactInput} if it is part of the secret`,
  };
}
