import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../support/project-files.mjs';

const textOf = ({ stack, message }) => (stack ?? message).replace(/\n +at .*node_modules\/@?vitest.*/g, '');

/** Prints a line for each finished file, and saves the files' times. These include imports and hooks, unlike those of vitest's JSON report. */
export default class ProgressReporter {
  #total = 0;
  #times = [];

  onTestRunStart(files) {
    this.#total = files.length;
  }

  onTestModuleEnd(module) {
    const { duration, collectDuration } = module.diagnostic();
    const [file, seconds] = [path.relative(root, module.moduleId), (duration + collectDuration) / 1000];
    this.#times.push({ file, seconds });
    const state = module.ok() ? 'ok    ' : 'FAILED';
    console.log(`${state} [${this.#times.length}/${this.#total}] ${file} (${seconds.toFixed(1)} s)`);
    const errors = [module, ...module.children.allSuites()].flatMap((one) => one.errors());
    for (const error of errors) console.log(textOf(error));
    for (const test of module.children.allTests('failed'))
      for (const error of test.result().errors)
        console.log(`\n${test.fullName}\n${textOf(error)}\n${error.diff ?? ''}`);
  }

  onTestRunEnd(_modules, errorsOutsideTests) {
    for (const error of errorsOutsideTests)
      console.log(`\nUnhandled error in ${error.VITEST_TEST_PATH ?? 'a worker'}:\n${textOf(error)}`);
    writeFileSync(process.env.ZOODECK_TEST_TIMES, JSON.stringify(this.#times));
  }
}
