// `npm run test:alone`: runs each unit test without the other tests of its file, as `vitest -t` does (docs/develop/testing.md).
import { createVitest } from 'vitest/node';
import { readCommandLine, refuse } from './runner/command-line.ts';
import type { TestCase } from 'vitest/node';

const { filters } = readCommandLine(`Usage: npm run test:alone -- [PART OF A PATH...]

Runs each unit test alone. Of a table of tests, it runs the last row.`);

const vitest = await createVitest('test', {
  watch: false,
  project: ['unit*'],
  reporters: [{}],
  includeTaskLocation: true,
});
const { testModules } = await vitest.collect(filters, { staticParse: false });
if (testModules.length === 0) refuse(`No unit test matches ${filters.join(' ')}.`, 2);

let passed = 0;
let failed = 0;
function fail(name: string, errors: readonly { message: string }[]) {
  failed += 1;
  console.log(`Failed: ${name}\n    ${errors.map(({ message }) => message.split('\n')[0]).join('\n    ')}`);
}

const files = testModules.map((module) => {
  if (module.errors().length > 0) fail(module.relativeModuleId, module.errors());
  const byLine = new Map(
    [...module.children.allTests()].map((test) => [test.location?.line ?? test.id, test.id]),
  );
  return { module, ids: [...byLine.values()] };
});

// A round runs one test of each file, so that the files share the workers.
for (let round = 0; files.some(({ ids }) => round < ids.length); round += 1) {
  const chosen = files.flatMap(({ module, ids }) =>
    ids.slice(round, round + 1).map((id) => ({ module, id })),
  );
  console.log(`== round ${round + 1}, files: ${chosen.length}`);
  await vitest.runTestSpecifications(
    chosen.map(({ module, id }) => module.project.createSpecification(module.moduleId, { testIds: [id] })),
  );
  for (const { module, id } of chosen) {
    const test = vitest.state.getReportedEntityById(id) as TestCase;
    const { state, errors = [] } = test.result();
    if (state === 'passed' && test.module.ok()) passed += 1;
    else fail(`${module.relativeModuleId} > ${test.fullName}`, [...errors, ...test.module.errors()]);
  }
}
await vitest.close();
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
