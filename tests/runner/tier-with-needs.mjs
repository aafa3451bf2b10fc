// Runs the system tier or the long tier: the tests that need other programs, root or a network (docs/develop/testing.md).
import { existsSync } from 'node:fs';
import { fieldCases } from '../support/field-cases.mjs';
import { steps } from '../tiers.mjs';
import { chooseFiles, commands, readCommandLine, refuse } from './command-line.mjs';
import {
  install,
  installCommands,
  isRoot,
  missingFor,
  needs,
  needsOf,
  readsSamples,
  reportMissing,
} from './needs.mjs';
import { Run } from './run.mjs';
import { buildStep, classArchivesStep, lensSystemsStep, vitestStep } from './steps.mjs';

const usageOf = (
  tier,
  { about, projects, paths },
) => `Usage: ${commands[tier]} -- [--install] [--available] [--list] [FILTER...]

${about}
  --install     install what the chosen tests need
  --available   leave out the files whose needs this machine does not meet
  --list        print the chosen files and their needs, and run nothing

A filter is one of:
  a project          ${projects}
  a part of a path   such as ${paths}`;

const isMet = (need) => missingFor(need).length === 0;
const canRun = (one) => one.needs.every(isMet);

function leaveOut(files, isLeftOut, reason) {
  const count = files.filter(isLeftOut).length;
  if (count > 0) console.log(`Leaving out ${count} of ${files.length} files: ${reason}.`);
  return files.filter((one) => !isLeftOut(one));
}

function list(files) {
  for (const one of files.toSorted((a, b) => a.file.localeCompare(b.file)))
    console.log(
      `${one.file}: ${one.needs.map((need) => need.name + (isMet(need) ? '' : ' (not met)')).join(', ')}`,
    );
}

/** Ends the process with the commands that would run some tests. */
function refuseUnmet(tier, filters, files, unmet) {
  const again = (flag) => `${commands[tier]} -- ${[flag, ...filters].join(' ')}`;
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

async function runFiles(tier, files) {
  const run = new Run();

  /** The steps that have files to run. */
  const chosen = (...names) =>
    names.flatMap((name) => {
      const own = files.filter(({ step }) => step === name);
      const wrap = canUnshare && steps[name].hasOwnNetwork ? ownNetwork : [];
      // The long tier also runs the steps of the other tiers, with its own rows.
      const rows = steps[name].tier === 'long' ? undefined : { system: '!long', long: 'long' }[tier];
      return own.length === 0 ? [] : [vitestStep(name, own, { wrap, rows })];
    });

  /** Each lane is a list of steps that run in sequence. */
  const sideBySide = (lanes, isPossible = true) =>
    Promise.all((isPossible ? lanes : [lanes.flat()]).map((names) => run.inTurn(chosen(...names))));

  const countWith = (key) => files.filter((one) => one.needs.some((need) => need[key])).length;

  if (await run.inTurn([buildStep])) {
    // The archives only pay off in a run with dozens of JVMs.
    if (countWith('releases') >= 10) await run.inTurn([classArchivesStep]);
    // The seed runs use the idle time of all other steps.
    const seeds = run.inTurn(chosen('seeds'));
    await run.inTurn(chosen('node'));
    // Some server and image tests create networks, so no browser may run at the same time.
    await sideBySide([['servers', 'releases'], ['image']]);
    await sideBySide(
      [
        ['browser', 'features'],
        ['field', 'background'],
      ],
      canUnshare,
    );
    await sideBySide([['heavy'], ['outages']], canUnshare);
    await run.inTurn(chosen('alone', 'cluster'));
    await seeds;
    if (countWith('lensSystems') === 0 || (await run.inTurn([lensSystemsStep])))
      await run.inTurn(chosen('lenses'));
  }
  run.finish();
}

/**
 * @param {'system' | 'long'} tier
 * @param {{ about: string, projects: string, paths: string }} help The tier's own parts of `--help`.
 */
export async function runTier(tier, help) {
  const { flags, filters } = readCommandLine(usageOf(tier, help), ['install', 'available', 'list']);
  let files = (await chooseFiles(tier, filters)).map((one) => ({ ...one, needs: needsOf(one.file, tier) }));
  if (!existsSync(fieldCases))
    files = leaveOut(
      files,
      ({ file }) => readsSamples(file),
      `they read sample files that are not in the repository (${fieldCases})`,
    );
  const wanted = needs.filter((need) => files.some((one) => one.needs.includes(need)));
  if (flags.install && !flags.list) await install(wanted, console.log);
  if (flags.available) files = leaveOut(files, (one) => !canRun(one), 'their needs are not met');
  if (flags.list) return list(files);
  const unmet = reportMissing(wanted, console.log);
  if (files.length === 0 || !files.every(canRun)) refuseUnmet(tier, filters, files, unmet);
  await runFiles(tier, files);
}
