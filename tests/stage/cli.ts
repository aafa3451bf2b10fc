import path from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { sendAction, type Action } from './control';
import { hostStage } from './host';
import { scaleMin } from './sizes';

/** `npm run stage` starts the production stage. With an action, it changes the stage that is running. */

interface Options {
  readonly port: number;
  readonly scale: number;
  readonly seed: number;
  readonly balancer?: true;
  readonly allWords?: true;
  readonly unrestricted?: true;
  readonly checkout?: string;
  readonly webhook?: string;
}

const atLeast = (least: number) => (text: string) => {
  if (!(Number(text) >= least)) throw new InvalidArgumentError(`It must be a number of at least ${least}.`);
  return Number(text);
};

const program = new Command('stage')
  .description('Starts three Apache members with a large company’s znodes and clients, and a console.')
  .option(
    '--port <number>',
    'the console’s port, which also selects the stage for an action',
    atLeast(1),
    3_100,
  )
  .option('--scale <factor>', 'multiplies the clients and the znodes, such as 0.1', atLeast(scaleMin), 1)
  .option('--seed <number>', 'generates another company', atLeast(1), 1)
  .option('--balancer', 'connects the console through one address for all members')
  .option('--all-words', 'allows all four-letter words instead of only srvr')
  .option('--unrestricted', 'leaves out the team’s role and the masks, which release 0.8 needs')
  .option('--checkout <folder>', 'runs the console of another checkout', (folder) => path.resolve(folder))
  .option('--webhook <url>', 'sends the console’s alerts there')
  .action(({ balancer, allWords, unrestricted, ...options }: Options) =>
    hostStage({
      ...options,
      usesBalancer: balancer === true,
      allowsAllWords: allWords,
      isUnrestricted: unrestricted,
    }),
  );

async function send(action: Action): Promise<void> {
  const { isDone, message } = await sendAction(program.opts<Options>().port, action);
  if (!isDone) program.error(message);
  console.log(message);
}

program
  .command('state')
  .description('prints the addresses, the users and the current problems')
  .action(() => send({ kind: 'state' }));
program
  .command('deploy <application>')
  .description('restarts one instance after another; with --new-addresses, as new pods')
  .option('--new-addresses', 'starts each instance on a new address, as Kubernetes does')
  .option('--pause <seconds>', 'the time between stopping and starting an instance', atLeast(0), 2)
  .action((application: string, { newAddresses, pause }: { newAddresses?: true; pause: number }) =>
    send({ kind: 'deploy', application, hasNewAddresses: newAddresses === true, pauseMs: pause * 1_000 }),
  );
program
  .command('stop <application>')
  .description('stops all instances of an application')
  .action((application: string) => send({ kind: 'stop', application }));
program
  .command('start <application>')
  .description('starts a stopped application')
  .action((application: string) => send({ kind: 'start', application }));
program
  .command('lose-leader [partition]')
  .description('takes a partition offline, by default one of the last topic')
  .action((partition?: string) => send({ kind: 'lose-leader', partition }));
program
  .command('regain-leader [partition]')
  .description('gives the partition its leader again')
  .action((partition?: string) => send({ kind: 'regain-leader', partition }));
program
  .command('restart-console')
  .description('rebuilds and restarts only the console; --fresh or --checkout discards its data')
  .option('--fresh', 'starts with an empty data folder')
  .action(({ fresh }: { fresh?: true }) =>
    send({ kind: 'restart-console', isFresh: fresh === true, checkout: program.opts<Options>().checkout }),
  );
program
  .command('quit')
  .description('ends the stage, as Ctrl-C does')
  .action(() => send({ kind: 'quit' }));

await program.parseAsync();
