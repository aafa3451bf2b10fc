import { fstatSync } from 'node:fs';
import { parseConnectionString } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import { encodingNamed, encodings, type Encoding } from '@/lib/base/encodings';
import { ZooKeeperClient } from '@/lib/client/client';
import { FileError, requireOneStandardInput } from '@/lib/command/file-names';
import { out, print, printError } from '@/lib/command/output';
import { runMain } from '@/lib/command/run';
import { failureText } from '@/lib/shell/text';
import { CommandError, CommandNotFound } from '@/lib/shell/words';
import { attempt } from '@/server/runtime/proc-files';
import { outputs, printAnswer, type Output } from './cli/answer';
import { clientSasl, clientTls } from './cli/client-tls';
import { runCommand } from './cli/commands';
import { historyFile } from './cli/history';
import { refuseReplaced, scriptLines } from './cli/input-lines';
import { helpText, Shell } from './cli/shell';

/**
 * `zkCli [-server host:port,…/chroot] [-timeout ms] [--output text|table|json] [command …]`. With a command, it exits
 * with 0, 1, or 127 for an unknown command. Without one, it starts a shell. Apache's `-r` and `-waitforconnection` are
 * accepted, but always apply: read-only members are allowed, and every command waits for a session.
 */

interface Options {
  readonly server: string;
  readonly timeoutMs: number;
  readonly output: Output;
  /** Of a script on standard input. Values are always written in UTF-8. */
  readonly encoding: Encoding;
  readonly clientConfiguration: string | null;
  readonly command: readonly string[];
}

const timeoutMsDefault = 30_000;
const requestTimeoutMs = 15_000;
/** The exit code of both a Unix shell and Apache's zkCli. */
const commandNotFoundCode = 127;

const valuedOptions = ['-server', '-timeout', '-client-configuration', '--output', '--encoding'];

/** Parses the options before the command, and leaves the rest to it. Returns an error message if they are invalid. */
function readOptions(argv: readonly string[]): Options | string {
  const values = new Map<string, string>();
  let index = 0;
  for (; index < argv.length && argv[index]!.startsWith('-'); index += 1) {
    const option = argv[index]!;
    if (option === '-waitforconnection' || option === '-r') continue;
    if (option === '--help' || option === '-h') return { ...defaults, command: ['help'] };
    const value = argv[index + 1];
    if (!valuedOptions.includes(option)) return `${option} is not an option of zkCli.`;
    if (value === undefined) return `${option} needs a value.`;
    values.set(option, value);
    index += 1;
  }
  const timeout = values.get('-timeout');
  if (timeout !== undefined && !/^\d{1,9}$/.test(timeout))
    return `-timeout ${timeout}: must be a number of milliseconds.`;
  const output = outputs.find((name) => name === (values.get('--output') ?? 'text'));
  if (output === undefined) return `--output ${values.get('--output')}: must be ${outputs.join(', ')}.`;
  const encoding = encodingNamed(values.get('--encoding') ?? defaults.encoding);
  if (encoding === null) return `--encoding ${values.get('--encoding')}: must be ${encodings.join(', ')}.`;
  return {
    server: values.get('-server') ?? defaults.server,
    timeoutMs: timeout === undefined ? timeoutMsDefault : Number(timeout),
    output,
    encoding,
    clientConfiguration: values.get('-client-configuration') ?? null,
    command: argv.slice(index),
  };
}

const defaults: Options = {
  server: 'localhost:2181',
  timeoutMs: timeoutMsDefault,
  output: 'text',
  encoding: 'utf-8',
  clientConfiguration: null,
  command: [],
};

async function runOne(client: ZooKeeperClient, { command, output }: Options): Promise<number> {
  try {
    printAnswer(await runCommand(client, command), output);
    return 0;
  } catch (error) {
    printError(failureText(error));
    return error instanceof CommandNotFound ? commandNotFoundCode : 1;
  }
}

/** A file is checked first, so that it can be run again with the right encoding. A pipe may wait for answers. */
async function script(encoding: Encoding): Promise<AsyncIterable<string> | string[]> {
  if (attempt(() => fstatSync(0).isFile()) === true)
    return Array.fromAsync(scriptLines(process.stdin, encoding, 'Nothing was run.'));
  return scriptLines(process.stdin, encoding, 'The script stopped before this line.');
}

/** These commands do nothing outside the interactive shell. */
const shellOnly = ['quit', 'exit', 'close', 'connect', 'history', 'printwatches', 'redo'];

async function main(argv: readonly string[]): Promise<number> {
  const options = readOptions(argv);
  if (typeof options === 'string') {
    printError(`${options}\n${helpText()}`);
    return 1;
  }
  const [name] = options.command;
  if (name === 'help') {
    print(helpText());
    return 0;
  }
  if (name !== undefined && shellOnly.includes(name)) return 0;
  requireOneStandardInput([options.clientConfiguration ?? undefined, name === undefined ? '-' : undefined]);
  // Node reads a folder as an empty script.
  if (name === undefined && process.platform !== 'win32' && fstatSync(0).isDirectory())
    throw new FileError('standard input', 'read', 'it is a folder');
  if (options.encoding !== 'utf-8' && (name !== undefined || process.stdin.isTTY))
    throw new CommandError(
      '--encoding applies only to a script on standard input: zkCli --encoding gbk < script.txt',
    );
  refuseReplaced(options.command);
  const tls = clientTls(options.clientConfiguration, process.env);
  const sasl = clientSasl(options.clientConfiguration, process.env);
  const open = (server: string): ZooKeeperClient => {
    const connection = parseConnectionString(server);
    if (typeof connection === 'string')
      throw new CommandError(`-server ${withoutPassword(server)}: ${connection}`);
    const sessionTimeoutMs = options.timeoutMs;
    const client = new ZooKeeperClient({
      connection,
      sessionTimeoutMs,
      requestTimeoutMs,
      tls,
      sasl,
      readOnly: true,
    });
    client.connect();
    return client;
  };
  if (name !== undefined) {
    const client = open(options.server);
    try {
      return await runOne(client, options);
    } finally {
      await closeSession(client);
    }
  }
  const { server, output } = options;
  const shell = new Shell({ server, output, open, historyFile: historyFile(process.env) });
  try {
    if (!process.stdin.isTTY) return await shell.runScript(await script(options.encoding));
    // If the answers go to a file or a pipe, the prompt must not.
    await shell.runTerminal(process.stdin, out.isTerminal ? process.stdout : process.stderr);
    return 0;
  } finally {
    await closeSession(shell.session);
  }
}

/** Closes the session, so that its ephemeral znodes are deleted now. Does not wait for an unreachable server. */
async function closeSession(client: ZooKeeperClient): Promise<void> {
  const closeWaitMs = 1_000;
  if (client.status.state !== 'connected') return client.close();
  await new Promise<void>((resolve) => {
    const timer = setTimeout(resolve, closeWaitMs);
    client.onStatus(({ state }) => {
      if (state !== 'closed') return;
      clearTimeout(timer);
      resolve();
    });
    client.close();
  });
}

void runMain(() => main(process.argv.slice(2)));
