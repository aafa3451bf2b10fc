import { createScanner, printParseErrorCode, visit } from 'jsonc-parser';
import { repeatedKeyIn, type KeyEntry, type SyntaxCode, type SyntaxProblem } from './problem';

const codes: Partial<Record<ReturnType<typeof printParseErrorCode>, SyntaxCode>> = {
  InvalidNumberFormat: 'number',
  UnexpectedEndOfNumber: 'number',
  PropertyNameExpected: 'key',
  ValueExpected: 'value',
  ColonExpected: 'colon',
  CommaExpected: 'comma',
  CloseBraceExpected: 'missing',
  CloseBracketExpected: 'missing',
  EndOfFileExpected: 'afterEnd',
  InvalidCommentToken: 'comment',
  UnexpectedEndOfComment: 'comment',
  UnexpectedEndOfString: 'openQuote',
  InvalidUnicode: 'escape',
  InvalidEscapeCharacter: 'escape',
  InvalidCharacter: 'control',
};

/** The parser reports the token at which it gave up, but the mistake is often the one before. */
function explained(text: string, found: SyntaxProblem, closer: string | undefined): SyntaxProblem {
  const { code, offset, length } = found;
  const token = text.slice(offset, offset + length);
  const previous = { offset: text.slice(0, offset).trimEnd().length - 1, length: 1 };
  const isCloser = token === '}' || token === ']';
  if (code === 'missing' || (code === 'comma' && isCloser))
    return { ...found, code: 'missing', subject: closer };
  if (isCloser && text[previous.offset] === ',') return { ...previous, code: 'trailingComma' };
  if (code === 'comma')
    return /^\d\d$/.test(text.slice(offset - 1, offset + 1))
      ? { ...found, code: 'number' }
      : { ...previous, code };
  if (code !== 'unexpected') return found;
  if (/^['‘“”]/.test(token)) return { ...found, code: 'wrongQuotes' };
  if (/^[-+.]/.test(token) || /^\d\w/.test(text.slice(offset - 1, offset + 1)))
    return { ...found, code: 'number' };
  return /^[\p{L}_$]/u.test(token) ? { ...found, code: 'needsQuotes' } : found;
}

export function jsonProblem(text: string): SyntaxProblem | null {
  try {
    JSON.parse(text);
  } catch {
    return locate(text);
  }
  return repeatedKey(text);
}

/** The text must be valid JSON. Unlike the parser's visitor, this does not recurse. */
function repeatedKey(text: string): SyntaxProblem | null {
  const scanner = createScanner(text, true);
  const objects: KeyEntry[][] = [];
  let last = { offset: 0, length: 0, subject: '' };
  while (scanner.getPosition() < text.length) {
    scanner.scan();
    const offset = scanner.getTokenOffset();
    if (text[offset] === '{') objects.push([]);
    else if (text[offset] === '}') {
      const problem = repeatedKeyIn(objects.pop()!);
      if (problem !== null) return problem;
    } else if (text[offset] !== ':')
      last = { offset, length: scanner.getTokenLength(), subject: scanner.getTokenValue() };
    else objects.at(-1)!.push({ ...last, key: last.subject });
  }
  return null;
}

function locate(text: string): SyntaxProblem {
  const closers: string[] = [];
  let closed: string | undefined;
  let problem: SyntaxProblem = { code: 'unexpected', offset: 0, length: 1 };
  const close = (): void => {
    closed = closers.pop();
  };
  try {
    visit(
      text,
      {
        onObjectBegin: () => void closers.push('}'),
        onArrayBegin: () => void closers.push(']'),
        onObjectEnd: close,
        onArrayEnd: close,
        onError(error, offset, length) {
          const code = codes[printParseErrorCode(error)] ?? 'unexpected';
          problem = explained(text, { code, offset, length }, code === 'missing' ? closed : closers.at(-1));
          throw new SyntaxError(code);
        },
      },
      { disallowComments: true },
    );
  } catch {
    // Only an exception stops the parser at the first error.
  }
  return problem;
}
