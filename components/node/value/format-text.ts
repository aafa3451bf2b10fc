import { layOutJson } from '@/lib/data/values/layout';
import { formatXml } from './format-xml';
import { isJson, type Shape } from './open-value';

export interface TextSyntaxError {
  readonly message: string;
  /** 1-based. Null if the parser does not report a line. */
  readonly line: number | null;
}

export function canFormat(shape: Shape): boolean {
  return shape === 'json' || shape === 'xml';
}

/** JSON is formatted by changing only white space, so that a 20-digit number keeps all its digits. */
export async function formatText(shape: Shape, text: string, lineSeparator: string): Promise<string> {
  const bom = text.startsWith('\uFEFF') ? '\uFEFF' : '';
  const body = text.slice(bom.length);
  if (shape === 'json') {
    const laidOut = isJson(body) ? layOutJson(body, lineSeparator) : null;
    if (laidOut !== null) return bom + laidOut;
    const { applyEdits, format } = await import('jsonc-parser');
    const edits = format(body, undefined, { tabSize: 2, insertSpaces: true, eol: lineSeparator });
    return bom + applyEdits(body, edits);
  }
  return shape === 'xml' ? bom + formatXml(body, lineSeparator) : text;
}

/** Returns the first syntax error, or null if there is none. Only JSON and YAML are checked. */
export async function checkText(shape: Shape, text: string): Promise<TextSyntaxError | null> {
  const body = text.replace(/^\uFEFF/, '');
  if (body.trim() === '') return null;
  if (shape === 'json') return checkJson(body);
  if (shape === 'yaml') return checkYaml(body);
  return null;
}

async function checkJson(text: string): Promise<TextSyntaxError | null> {
  const { parseTree, printParseErrorCode } = await import('jsonc-parser');
  const errors: { error: number; offset: number; length: number }[] = [];
  parseTree(text, errors, { disallowComments: true, allowTrailingComma: false });
  const first = errors[0];
  if (first === undefined) return null;
  return { message: printParseErrorCode(first.error), line: lineAt(text, first.offset) };
}

async function checkYaml(text: string): Promise<TextSyntaxError | null> {
  const { parseAllDocuments } = await import('yaml');
  const documents = parseAllDocuments(text, { prettyErrors: false });
  if (!Array.isArray(documents)) return null;
  for (const document of documents) {
    const error = document.errors[0];
    if (error !== undefined) return { message: error.message, line: lineAt(text, error.pos[0]) };
  }
  return null;
}

function lineAt(text: string, offset: number): number {
  return (text.slice(0, offset).match(/\r\n|\r|\n/g)?.length ?? 0) + 1;
}
