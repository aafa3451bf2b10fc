import * as ts from 'typescript/ast';
import { expect, test } from 'vitest';
import { fileOf, syntaxTrees } from '../support/compiler';
import { sources } from '../support/sources';
import { longTest } from '../support/wait';

/**
 * Keeps code small: a file covers one subject, and a function fits on a screen. An exception records its reason and its
 * size when it was granted, so that it can shrink but not grow.
 */
const fileLinesMax = 450;
const functionLinesMax = 90;

interface Exception {
  readonly lines: number;
  readonly because: string;
}
const longFiles: Record<string, Exception> = {};
const longFunctions: Record<string, Exception> = {};

const code = /^(app|components|lib|server|tests)\/.*\.(ts|tsx|mjs|css|py|c)$/;
// Message catalogues are lists of sentences. Their length depends on the product, not on the code.
const catalogue = /^lib\/i18n\/(en|zh-CN)[/.]/;

function lineCount(text: string): number {
  return text.split('\n').length - 1;
}

/**
 * The name and length of every function in a file. A test file's outermost callbacks are structure and do not count as
 * functions.
 */
function functionsOf(tree: ts.SourceFile): { name: string; lines: number }[] {
  const found: { name: string; lines: number }[] = [];
  const lineOf = (position: number) => tree.getLineAndCharacterOfPosition(position).line;
  const visit = (node: ts.Node) => {
    if (ts.isFunctionLikeDeclaration(node) && node.body !== undefined) {
      const named = ts.getNameOfDeclaration(node);
      const name = named === undefined ? `line ${lineOf(node.getStart()) + 1}` : named.getText();
      found.push({ name, lines: lineOf(node.end) - lineOf(node.getStart()) + 1 });
    }
    node.forEachChild(visit);
  };
  visit(tree);
  return found;
}

test(`no file is longer than ${fileLinesMax} lines`, () => {
  const long = sources(code)
    .filter(({ file }) => !catalogue.test(file))
    .map(({ file, text }) => ({ file, lines: lineCount(text) }))
    .filter(({ file, lines }) => lines > (longFiles[file]?.lines ?? fileLinesMax));
  expect(long).toEqual([]);
});

test(`no function is longer than ${functionLinesMax} lines`, longTest, () => {
  const candidates = sources(code)
    .filter(({ file }) => /\.(ts|tsx|mjs)$/.test(file) && !/\.test\.tsx?$/.test(file))
    .filter(({ text }) => lineCount(text) > functionLinesMax);
  const functions = syntaxTrees(candidates).flatMap((tree) =>
    functionsOf(tree).map((one) => ({ ...one, key: `${fileOf(tree)} ${one.name}` })),
  );
  expect(functions.length).toBeGreaterThan(candidates.length);
  const long = functions
    .filter(({ key, lines }) => lines > (longFunctions[key]?.lines ?? functionLinesMax))
    .map(({ key, lines }) => `${key}: ${lines} lines`);
  expect(long).toEqual([]);
});

test('the exception lists have no obsolete entries', () => {
  const byFile = new Map(sources(code).map((source) => [source.file, source]));
  const stale = [
    ...Object.keys(longFiles).filter((file) => lineCount(byFile.get(file)?.text ?? '') <= fileLinesMax),
    ...Object.keys(longFunctions).filter((key) => {
      const [file, name] = key.split(' ');
      const source = byFile.get(file!);
      const lines =
        source === undefined
          ? 0
          : functionsOf(syntaxTrees([source])[0]!).find((one) => one.name === name)?.lines;
      return (lines ?? 0) <= functionLinesMax;
    }),
  ];
  expect(stale).toEqual([]);
});
