// What a run prints: a line for each file, and at the end the failures again, because of a long log people see only that.
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../support/project-files.ts';
import type { TestError } from 'vitest';
import type { Reporter, TestModule } from 'vitest/node';

const firstMax = 4;
const lastMax = 6;
const charsMax = 300;
const slowestShown = 10;

/** The first lines of a text, and its last where it is long: a program that was run says there what went wrong. */
export function excerpt(text: string) {
  const lines = stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => (line.length > charsMax ? `${line.slice(0, charsMax)} …` : line));
  if (lines.length <= firstMax + lastMax) return lines;
  return [...lines.slice(0, firstMax), '…', ...lines.slice(-lastMax)];
}

const summarize = ({ name, message }: TestError) => `${name}: ${message}`;
const detail = (error: TestError) =>
  `${(error.stack ?? error.message).replace(/\n +at .*node_modules\/@?vitest.*/g, '')}\n${error.diff ?? ''}`;

export class Report {
  readonly print: (text: string) => void;
  passed = 0;
  failures: { name: string; lines: string[] }[] = [];
  #times: { name: string; ms: number }[] = [];

  constructor(print: (text: string) => void = console.log) {
    this.print = print;
  }

  printResult(name: string, isPassed: boolean, ms: number, progress = '') {
    this.#times.push({ name, ms });
    this.print(`${isPassed ? 'ok    ' : 'FAILED'} ${progress}${name} (${(ms / 1000).toFixed(1)} s)`);
  }

  fail(name: string, summary: string, details = summary) {
    this.print(`\n${name}\n${details}`);
    this.failures.push({ name, lines: excerpt(summary) });
  }

  #failWith(name: string, errors: readonly TestError[]) {
    this.fail(name, errors.map(summarize).join('\n'), errors.map(detail).join('\n'));
  }

  /** A skipped test counts as failed, unless the file's filter of tags left it out. */
  #count(file: string, module: TestModule, tags: string | undefined) {
    for (const suite of [module, ...module.children.allSuites()])
      if (suite.errors().length > 0)
        this.#failWith(suite.type === 'module' ? file : `${file} > ${suite.fullName}`, suite.errors());
    for (const test of module.children.allTests()) {
      if (tags !== undefined && test.tags.includes('extended') !== (tags === 'extended')) continue;
      const { state, errors } = test.result();
      const name = `${file} > ${test.fullName}`;
      if (state === 'passed') this.passed += 1;
      else if (state === 'failed') this.#failWith(name, errors);
      else this.failures.push({ name, lines: ['It was skipped, or a hook before it failed.'] });
    }
  }

  /** A reporter for Vitest. `tagFilters` has the path of each file of the run, with its filter of tags. */
  reporter(tagFilters: ReadonlyMap<string, string | undefined>): Reporter {
    const waiting = new Set(tagFilters.keys());
    return {
      onUserConsoleLog: ({ content }) => this.print(content.trimEnd()),
      onTestModuleEnd: (module) => {
        waiting.delete(module.moduleId);
        const file = path.relative(root, module.moduleId);
        const { duration, collectDuration } = module.diagnostic();
        const progress = `[${tagFilters.size - waiting.size}/${tagFilters.size}] `;
        const failedBefore = this.failures.length;
        this.#count(file, module, tagFilters.get(module.moduleId));
        this.printResult(file, this.failures.length === failedBefore, duration + collectDuration, progress);
      },
      onTestRunEnd: (_modules, errors) => {
        for (const error of errors)
          this.#failWith(`An unhandled error in ${error.VITEST_TEST_PATH ?? 'a worker'}`, [error]);
        for (const file of waiting) this.fail(path.relative(root, file), 'The file did not run to its end.');
      },
    };
  }

  /** Prints the slowest files, each failure again, the notes, and `N passed, N failed` as the last line. */
  finish(notes: readonly string[]) {
    const slowest = this.#times.toSorted((one, other) => other.ms - one.ms);
    if (slowest.length > slowestShown) {
      this.print('\nSlowest:');
      for (const { name, ms } of slowest.slice(0, slowestShown))
        this.print(`${(ms / 1000).toFixed(0).padStart(5)} s  ${name}`);
    }
    for (const { name, lines } of this.failures)
      this.print(`\nFailed: ${name}${lines.map((line) => `\n    ${line}`).join('')}`);
    const seconds = Math.round(performance.now() / 1000);
    this.print(
      ['', ...notes, `${seconds} s`, `${this.passed} passed, ${this.failures.length} failed`].join('\n'),
    );
  }
}
