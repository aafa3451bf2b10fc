// `npm run test:system`: the tests that need other programs, root or a network (docs/testing.md).
import { existsSync } from 'node:fs';
import { chooseFiles, readCommandLine, refuse } from './runner/command-line.mjs';
import {
  install,
  installCommands,
  isRoot,
  missingFor,
  needs,
  needsOf,
  reportMissing,
} from './runner/needs.mjs';
import { Run } from './runner/run.mjs';
import { buildStep, classArchivesStep, vitestStep } from './runner/steps.mjs';
import { fieldCases } from './support/field-cases.mjs';
import { steps } from './tiers.mjs';

const usage = `Usage: npm run test:system -- [--install] [--available] [--list] [FILTER...]

Runs the tests that need browsers, Apache's servers, real clients and other programs.
  --install     install what the chosen tests need
  --available   leave out the files whose needs this machine does not meet
  --list        print the chosen files and their needs, and run nothing

A filter is one of:
  a project          process, interop, e2e, install, lenses, field, sim-more
  a part of a path   such as e2e/tree or kerberos`;

const { flags, filters } = readCommandLine(usage, ['install', 'available', 'list']);
let files = (await chooseFiles('system', filters)).map((one) => ({ ...one, needs: needsOf(one.file) }));

function leaveOut(isLeftOut, reason) {
  const count = files.filter(isLeftOut).length;
  if (count > 0) console.log(`Leaving out ${count} of ${files.length} files: ${reason}.`);
  files = files.filter((one) => !isLeftOut(one));
}

if (!existsSync(fieldCases))
  leaveOut(
    ({ project }) => project.startsWith('field'),
    `their inputs are not part of the repository (${fieldCases})`,
  );
const wanted = needs.filter((need) => files.some((one) => one.needs.includes(need)));
if (flags.install && !flags.list) await install(wanted, console.log);
const isMet = (need) => missingFor(need).length === 0;
const canRun = (one) => one.needs.every(isMet);
if (flags.available) leaveOut((one) => !canRun(one), 'their needs are not met');

if (flags.list) {
  for (const one of files.sort((a, b) => a.file.localeCompare(b.file)))
    console.log(
      `${one.file}: ${one.needs.map((need) => need.name + (isMet(need) ? '' : ' (not met)')).join(', ')}`,
    );
  process.exit(0);
}
const unmet = reportMissing(wanted, console.log);
if (files.length === 0 || !files.every(canRun)) {
  const again = (flag) => `npm run test:system -- ${[flag, ...filters].join(' ')}`;
  const needsRoot = !isRoot() && (unmet.some((need) => need.root) || installCommands(unmet).length > 0);
  const lines = ['\nNo test was run.'];
  if (unmet.length > 0)
    lines.push(
      `To install what is missing and run them${needsRoot ? ', as root' : ''}: ${again('--install')}`,
    );
  if (files.some(canRun))
    lines.push(
      `To run only the ${files.filter(canRun).length} files whose needs are met: ${again('--available')}`,
    );
  refuse(lines.join('\n'));
}

// The programs in tests/field listen on fixed ports below 47,000, which outgoing connections must not take.
const highPorts = 'echo 47000 65535 > /proc/sys/net/ipv4/ip_local_port_range';
const ownNetwork = ['unshare', '--net', 'sh', '-c', `${highPorts}; ip link set lo up && exec "$@"`, 'sh'];
const canUnshare = isRoot() && existsSync('/usr/bin/ip');

/** The steps that have files to run. */
function chosen(...names) {
  return names.flatMap((name) => {
    const own = files.filter(({ step }) => step === name);
    return own.length === 0
      ? []
      : [vitestStep(name, own, { wrap: canUnshare && steps[name].hasOwnNetwork ? ownNetwork : [] })];
  });
}

const run = new Run();

/** Each lane is a list of steps that run in turn. */
async function sideBySide(lanes, isPossible = true) {
  await Promise.all((isPossible ? lanes : [lanes.flat()]).map((names) => run.inTurn(chosen(...names))));
}

if (await run.inTurn([buildStep])) {
  // The archives only pay off in a run with dozens of JVMs.
  if (files.filter((one) => one.needs.some((need) => need.releases)).length >= 10)
    await run.inTurn([classArchivesStep]);
  // They fill the gaps of all other steps.
  const seeds = run.inTurn(chosen('seeds'));
  // Some tests of servers and of the image make networks, so no browser may run beside them.
  await sideBySide([['servers'], ['image']]);
  await sideBySide([['browser'], ['field', 'background']], canUnshare);
  await sideBySide([['heavy'], ['outages']], canUnshare);
  await run.inTurn(chosen('alone'));
  await seeds;
}
run.finish();
