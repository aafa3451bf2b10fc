import path from 'node:path';
import { Command, Option } from 'commander';
import { tokenIn } from '@/lib/base/secret-text';
import { readTextFile } from '@/lib/store/files/text-file';
import { refuseDash } from '@/lib/command/file-names';
import { systemReason } from '@/lib/command/sentence';
import { StartupError } from '../startup-error';
import type { CliContext } from './accounts';

/**
 * `zoodeck mcp`, for assistants that launch a program. The token is not an argument, because other users can see those.
 */
export function mcpCommand(context: CliContext): Command {
  return new Command('mcp')
    .description('connects an assistant on standard input and output to a running console')
    .addOption(
      new Option('--url <address>', 'the address of the console')
        .env('ZOODECK_URL')
        .default('http://127.0.0.1:3000'),
    )
    .option('--token-file <file>', 'a file with the token, instead of ZOODECK_TOKEN')
    .action(async ({ url, tokenFile }: { url: string; tokenFile?: string }) => {
      const endpoint = endpointOf(url);
      const token = tokenOf(context, tokenFile);
      // Loading the SDK would delay every other start.
      const { relay } = await import('./mcp-relay');
      await relay(endpoint, token);
    });
}

function endpointOf(text: string): URL {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text))
    throw new StartupError(`--url must be an address such as https://zoodeck.example.com, not "${text}".`);
  const url = new URL(text);
  if (url.username + url.password !== '')
    throw new StartupError('--url must have no name or password. Set ZOODECK_TOKEN instead.');
  url.pathname = `${url.pathname.replace(/(\/api\/mcp)?\/*$/, '')}/api/mcp`;
  return url;
}

/** Empty for a console without a login. */
function tokenOf({ workingDir }: CliContext, file: string | undefined): string {
  refuseDash('--token-file', file, 'a file of its own');
  let text = process.env.ZOODECK_TOKEN ?? '';
  try {
    if (file !== undefined) text = readTextFile(path.resolve(workingDir, file));
  } catch (error) {
    throw new StartupError(`The token file ${file} cannot be read: ${systemReason(error)}.`);
  }
  const token = tokenIn(text);
  if (file !== undefined && token === '') throw new StartupError(`The token file ${file} is empty.`);
  if (/^[!-~]*$/.test(token)) return token;
  throw new StartupError(`${file ?? 'ZOODECK_TOKEN'} must contain one token and nothing else.`);
}
