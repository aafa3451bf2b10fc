import { cpus } from 'node:os';

const slowestShown = 15;
const secondsSince = (at) => Math.round((performance.now() - at) / 1000);

/** Milliseconds that the machine's processors spent so far, and those of them in which they had nothing to do. */
function processorTimes() {
  const times = cpus().map((cpu) => cpu.times);
  const idle = times.reduce((sum, one) => sum + one.idle, 0);
  return { idle, all: times.reduce((sum, one) => sum + Object.values(one).reduce((a, b) => a + b), 0) };
}

/** A low share means that more could run beside the step. */
function busySince(before) {
  const now = processorTimes();
  const share = 1 - (now.idle - before.idle) / Math.max(1, now.all - before.all);
  return `processors busy for ${Math.round(100 * share)} %`;
}

/** Runs steps, and collects their results. */
export class Run {
  #results = [];

  /** Runs the steps one after the other. Resolves with whether all passed. */
  async inTurn(steps) {
    let isPassed = true;
    for (const { name, run } of steps) {
      console.log(`== ${name} (at ${secondsSince(0)} s)`);
      const [at, times] = [performance.now(), processorTimes()];
      const result = await run();
      const cost = `${secondsSince(at)} s, ${busySince(times)}`;
      console.log(`== ${name}: ${result.passed} passed, ${result.failed} failed (${cost})`);
      this.#results.push({ failures: [], times: [], ...result, step: name });
      isPassed &&= result.failed === 0;
    }
    return isPassed;
  }

  /** Prints the slowest files, each failure again, and `N passed, N failed` as the last line. Sets the exit code. */
  finish() {
    const results = this.#results;
    const slowest = results.flatMap(({ times }) => times).sort((a, b) => b.seconds - a.seconds);
    if (slowest.length > 0) console.log('\nSlowest files:');
    for (const { file, seconds } of slowest.slice(0, slowestShown))
      console.log(`${seconds.toFixed(0).padStart(5)} s  ${file}`);
    for (const { step, failures } of results)
      for (const { name, lines } of failures)
        console.log(`\nFailed: ${name || step}${lines.map((line) => `\n    ${line}`).join('')}`);
    const [passed, failed] = ['passed', 'failed'].map((key) =>
      results.reduce((sum, one) => sum + one[key], 0),
    );
    console.log(`\n${secondsSince(0)} s\n${passed} passed, ${failed} failed`);
    process.exitCode = failed === 0 && passed > 0 ? 0 : 1;
  }
}
