import { spawn, type ChildProcess } from 'node:child_process';
import { printLine } from './announce';
import { StartupError } from './startup-error';

/** Opens the console in the user's browser. Only the launcher of a portable build asks for that by default. */

/** `option` is `--browser` or `--no-browser`, if one was given. */
export function wantsBrowser(option: boolean | undefined, env: NodeJS.ProcessEnv): boolean {
  const value = env.ZOODECK_BROWSER || '0';
  if (value !== '0' && value !== '1')
    throw new StartupError(`ZOODECK_BROWSER must be 1 or 0, but is "${value}".`);
  return option ?? value === '1';
}

function startOpener(url: string): ChildProcess {
  if (process.platform !== 'win32') {
    const program = process.platform === 'darwin' ? 'open' : 'xdg-open';
    // Detached, so that Ctrl-C does not also close the browser.
    return spawn(program, [url], { stdio: 'ignore', detached: true });
  }
  // cmd.exe does not expand the value of a variable again, so a % in the address is safe there.
  const env = { ...process.env, CONSOLE_URL: url };
  return spawn('start "" "%CONSOLE_URL%"', { shell: true, stdio: 'ignore', windowsHide: true, env });
}

/** Resolves when the opener has exited, or after a few seconds, because some wait until the browser is closed. */
export function openBrowser(url: string): Promise<void> {
  const waitMsMax = 3_000;
  return new Promise((resolve) => {
    const opener = startOpener(url);
    const timer = setTimeout(resolve, waitMsMax);
    opener.on('error', () => undefined);
    opener.once('close', (code) => {
      if (code !== 0) printLine(`No browser could be started. Open ${url} yourself.`);
      clearTimeout(timer);
      resolve();
    });
    opener.unref();
  });
}
