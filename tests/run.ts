// `npm test` and `npm run test:all` (docs/develop/testing.md).
import { readCommandLine, refuse } from './runner/command-line.ts';
import { install, missingFor, needs } from './runner/needs.ts';
import { Report } from './runner/report.ts';
import { checks, currentShare, select, shareCount, subjects } from './runner/selection.ts';
import { runCommands, runFiles } from './runner/steps.ts';
import { suiteNamed, suites } from './suites.ts';
import type { Selection, TestFile } from './runner/selection.ts';

const suiteLines = Object.entries(suites).map(
  ([name, { about, share }]) => `    ${name.padEnd(13)}${(share ? `share-${share}` : '').padEnd(9)}${about}`,
);
const usage = `Usage: npm test -- [--list] [FILTER...]
       npm run test:all -- [--install] [--available] [--list] [FILTER...]

\`npm test\` runs the suite fast. With filters, it runs only what needs nothing but Node.
\`npm run test:all\` runs every check and suite, or those of its filters.

  --install     install what the chosen suites need
  --available   leave out the suites whose needs this machine does not meet
  --list        print the chosen checks and files, and run nothing

A filter is one of:
  a check            ${checks.join(', ')}, or checks for all of them
  a share            share-1 to share-${shareCount}, or share for the one that CI runs on this checkout: ${currentShare()}
  a part of a path   such as server/storage or e2e/tree
  a suite            its name wins over a folder's, which you then write with a slash

${suiteLines.join('\n')}`;

const { flags, filters } = readCommandLine(usage, ['all', 'install', 'available', 'list']);

function choose() {
  const everything = flags.all ? ['checks', ...Object.keys(suites)] : ['fast'];
  try {
    return select(filters.length === 0 ? everything : filters, { isNodeOnly: !flags.all });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return refuse(error.message, 2);
  }
}

/** The suite for whose sake a file runs. */
const suiteFor = ({ suite, tags }: TestFile) => (tags === 'extended' ? 'extended' : suite);
const suitesUsedBy = (chosen: Selection) => [
  ...new Set([...chosen.suites, ...chosen.files.flatMap((one) => suiteFor(one) ?? [])]),
];
const isSystem = (suite: string | undefined) => suite !== undefined && !suiteNamed(suite).isNodeOnly;

/** What the end of a run says about the tests that did not run. */
const notes: string[] = [];

function noteOtherShares(chosen: Selection) {
  if (filters.includes('share')) notes.push(`This checkout has ${currentShare()}.`);
  const others = subjects.filter((name) => !chosen.suites.includes(name));
  if (others.length > 0 && filters.some((filter) => /^share(-\d+)?$/.test(filter)))
    notes.push(`Left out, because they are in other shares: ${others.join(', ')}.`);
}

/** Leaves out the suites that cannot run here. Ends the process if one of them must run, or if nothing is left. */
function available(chosen: Selection) {
  const unmet = suitesUsedBy(chosen).filter((name) => missingFor(name).length > 0);
  for (const name of unmet) console.log(`For ${name}, this machine lacks: ${missingFor(name).join(', ')}.`);
  // Most checkouts have no sample files beside them.
  const leftOut = unmet.filter(
    (name) => flags.available || (name === 'samples' && !needs.samples.condition.isMet()),
  );
  for (const name of leftOut) {
    const files = chosen.files.filter((one) => suiteFor(one) === name).map(({ file }) => `\n  ${file}`);
    notes.push(
      `Left out ${name}, because this machine lacks ${missingFor(name).join(', ')}.${files.join('')}`,
    );
  }
  const rest = {
    checks: chosen.checks,
    suites: chosen.suites.filter((name) => !leftOut.includes(name)),
    files: chosen.files.filter((one) => leftOut.every((name) => name !== suiteFor(one))),
  };
  if (Object.values(rest).flat().length === 0) refuse('\nNo test is left to run.');
  // A file that was chosen by its path is tried anyway, because it may need less than its suite.
  if (!flags.list && unmet.some((name) => rest.suites.includes(name)))
    refuse(
      '\nNo test was run. As root on Debian 12, add --install. To run the other suites, add --available.',
    );
  return rest;
}

function list(chosen: Selection) {
  for (const name of chosen.checks) console.log(name);
  for (const one of chosen.files) console.log(`${one.file}: ${suiteFor(one)}`);
  for (const note of notes) console.log(note);
}

async function run(wanted: Selection, report: Report) {
  const needsBuild =
    suitesUsedBy(wanted).some(isSystem) || wanted.files.some(({ file }) => file.startsWith('tests/api/'));
  const [, isBuilt] = await Promise.all([
    flags.install && install(suitesUsedBy(wanted)),
    runCommands(needsBuild ? ['build'] : [], report),
    runCommands(
      wanted.checks.filter((name) => name !== 'typecheck'),
      report,
    ),
  ]);
  const chosen = flags.install ? available(wanted) : wanted;
  // The archives only pay off in a run with dozens of JVMs.
  const hasManyJvms = chosen.files.filter(({ suite }) => isSystem(suite)).length > 20;
  await Promise.all([
    // The build generates types, which are checked together with the sources.
    runCommands(
      chosen.checks.filter((name) => name === 'typecheck'),
      report,
    ),
    runCommands(isBuilt && hasManyJvms ? ['class archives'] : [], report),
  ]);
  if (isBuilt && chosen.files.length > 0) await runFiles(chosen.files, report);
}

const wanted = choose();
noteOtherShares(wanted);
if (flags.list) list(available(wanted));
else {
  if (filters.includes('share')) console.log(notes[0]);
  const report = new Report();
  await run(flags.install ? wanted : available(wanted), report);
  const { passed, failures } = report;
  report.finish(notes);
  process.exitCode = failures.length === 0 && passed > 0 ? 0 : 1;
}
