import { Composer, isAlias, isMap, isScalar, Lexer, Parser, visit } from 'yaml';
import type { CST, Document, ErrorCode, Node, YAMLError } from 'yaml';
import { missingQuotes } from '@/lib/data/formats/yaml-scalars';
import { repeatedKeyIn, type SyntaxCode, type SyntaxProblem } from './problem';

const codes: Partial<Record<ErrorCode, SyntaxCode>> = {
  BAD_DQ_ESCAPE: 'escape',
  BAD_INDENT: 'indent',
  BAD_SCALAR_START: 'reserved',
  BLOCK_AS_IMPLICIT_KEY: 'nestedKey',
  MULTILINE_IMPLICIT_KEY: 'yamlColon',
  TAB_AS_INDENT: 'tab',
};

/** The parser has one code for all missing characters. */
const messages: readonly (readonly [RegExp, SyntaxCode])[] = [
  [/end with a ([\]}])/, 'missing'],
  [/closing .quote/, 'openQuote'],
  [/Missing ,/, 'comma'],
  [/followed by map values/, 'yamlColon'],
  [/without - indicator|block sequence/, 'indent'],
];

const tokensPerStep = 2_000;

function problemAt(code: SyntaxCode, { range }: Node): SyntaxProblem {
  return { code, offset: range![0], length: range![1] - range![0] };
}

function explained(document: Document, { code, message, pos: [offset, end] }: YAMLError): SyntaxProblem {
  const [pattern, known] = messages.find(([one]) => one.test(message)) ?? [];
  let problem: SyntaxProblem = {
    code: known ?? codes[code] ?? 'unexpected',
    offset,
    length: end - offset,
    subject: pattern?.exec(message)?.[1],
  };
  // An open quote is reported where its text ends, which can be many lines later.
  if (known === 'openQuote')
    visit(document, {
      Scalar(_, node) {
        if (node.range![0] < offset && node.range![1] === offset) problem = problemAt(known, node);
      },
    });
  return problem;
}

/** The parser's own search for duplicate keys takes quadratic time, and it does not resolve aliases. */
function nameProblem(document: Document): SyntaxProblem | null {
  const anchors = new Set<string | undefined>();
  let problem: SyntaxProblem | null = null;
  visit(document, {
    Node(_, node) {
      if (!isAlias(node)) anchors.add(node.anchor);
      else if (!anchors.has(node.source)) problem ??= problemAt('alias', node);
      if (!isMap(node)) return;
      problem ??= repeatedKeyIn(
        node.items.flatMap(({ key }) =>
          isScalar(key) && key.value !== '<<' ? [{ ...problemAt('duplicateKey', key), key: key.value }] : [],
        ),
      );
    },
  });
  return problem;
}

/** Parsing is slow, so it calls `pause` between its steps. */
export async function yamlProblem(text: string, pause: () => Promise<void>): Promise<SyntaxProblem | null> {
  const parser = new Parser();
  const tokens: CST.Token[] = [];
  let count = 0;
  // A single CR is a valid line break, which the parser does not know.
  for (const lexeme of new Lexer().lex(text.replace(/\r(?!\n)/g, '\n'))) {
    tokens.push(...parser.next(lexeme));
    count += 1;
    if (count % tokensPerStep === 0) await pause();
  }
  tokens.push(...parser.end());
  for (const document of new Composer({ uniqueKeys: false, logLevel: 'silent' }).compose(tokens)) {
    const [error] = document.errors;
    const problem = error === undefined ? nameProblem(document) : explained(document, error);
    if (problem !== null) return problem;
  }
  const [unquoted] = missingQuotes(text);
  return unquoted === undefined
    ? null
    : { code: 'inBrackets', offset: unquoted.start, length: unquoted.end - unquoted.start };
}
