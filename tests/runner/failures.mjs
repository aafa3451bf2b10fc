// What a run of all tests names again at its end (tests/run.mjs): of a long log, people see only that.
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const firstMax = 4;
const lastMax = 6;
const charsMax = 300;

/** The first lines of a text, and its last where it is long: a program that was run says there what went wrong. */
export function excerpt(text) {
  const lines = stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => (line.length > charsMax ? `${line.slice(0, charsMax)} …` : line));
  if (lines.length <= firstMax + lastMax) return lines;
  return [...lines.slice(0, firstMax), '…', ...lines.slice(-lastMax)];
}

/** An error's text without its stack. */
function messageOf(error) {
  const stack = error.search(/\n\s+at .+/);
  return stack < 0 ? error : error.slice(0, stack);
}

/**
 * The tests of a report of vitest's that did not pass, and the files that failed outside of them.
 *
 * @returns {{ name: string, lines: string[] }[]}
 */
export function failuresOf(report, root) {
  return report.testResults.flatMap((file) => {
    const at = path.relative(root, file.name);
    const tests = file.assertionResults
      .filter(({ status }) => status !== 'passed')
      .map((test) => ({
        name: [at, ...test.ancestorTitles, test.title].join(' > '),
        lines:
          test.status === 'failed' ? excerpt(messageOf(test.failureMessages[0] ?? '')) : ['It did not run.'],
      }));
    const outside = file.message ? [{ name: at, lines: excerpt(messageOf(file.message)) }] : [];
    return [...outside, ...tests];
  });
}

/** Vitest reports the tests that a filter of tags left out as skipped. They belong to the other tier, and have not failed. */
export function withoutOtherRows(report, rows) {
  const isOwn = ({ tags }) => tags.includes('long') === (rows === 'long');
  const testResults = report.testResults.map((file) => ({
    ...file,
    assertionResults: file.assertionResults.filter(isOwn),
  }));
  return { testResults };
}
