import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { shellLine } from '@/lib/base/shell-line';
import { runToEnd, startChild, type Child } from '../support/child';
import type { Outcome } from '../support/local-ensemble';
import { userEnv } from '../support/packed';
import { windowsPowerShell } from '../support/windows-programs.ts';

/**
 * A new Windows under Wine, whose user has a Chinese name with a space. The workarounds here are for Wine 8 itself:
 * Node cannot write to a Unix pipe, PowerShell needs a terminal, a library for random numbers is missing, and
 * `VirtualAlloc2` is incomplete.
 */

export interface Terminal {
  readonly child: Child;
  /** What the commands have printed so far. */
  readonly output: () => string;
  readonly pressCtrlC: () => void;
}

const userName = '张三 dev';

export class Wine {
  /** Further variables for the next commands. */
  readonly env: Record<string, string | undefined>;
  /** The user's folder, as Linux sees it. */
  readonly home: string;
  private runs = 0;

  constructor(private readonly folder: string) {
    this.home = path.join(folder, 'prefix/drive_c/users', userName);
    this.env = {
      ...userEnv,
      WINEPREFIX: path.join(folder, 'prefix'),
      WINEDEBUG: '-all',
      HOME: folder,
      USER: userName,
      LANG: 'C.UTF-8',
      LC_ALL: undefined,
      DISPLAY: undefined,
      JAVA_HOME: undefined,
      KUBERNETES_SERVICE_HOST: undefined,
      INVOCATION_ID: undefined,
      JOURNAL_STREAM: undefined,
      NOTIFY_SOCKET: undefined,
      POWERSHELL_TELEMETRY_OPTOUT: '1',
      POWERSHELL_UPDATECHECK: 'Off',
    };
  }

  /** Returns the name that Windows has for a file. */
  pathOf(file: string): string {
    const drive = path.join(this.folder, 'prefix/drive_c');
    return (file.startsWith(drive) ? `C:${file.slice(drive.length)}` : `Z:${file}`).replaceAll('/', '\\');
  }

  async boot(): Promise<void> {
    const options = { cwd: this.folder, env: this.env };
    fs.mkdirSync(path.join(this.folder, 'prefix'));
    // Wine's services outlive a command, so they must not inherit its pipes.
    const boot = 'wineserver -p && wine wineboot --init && wine winecfg -v win10';
    await runToEnd('sh', ['-c', `(${boot}) >/dev/null 2>&1`], options);
    const exports = 'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng=advapi32.SystemFunction036\n';
    fs.writeFileSync(path.join(this.folder, 'random.def'), exports);
    const library = 'prefix/drive_c/windows/system32/bcryptprimitives.dll';
    await runToEnd('x86_64-w64-mingw32-ld', ['-shared', '-e', '0', '-o', library, 'random.def'], options);
    await this.hideVirtualAlloc2();
  }

  /** Where this function exists, V8 reserves memory with placeholders, which Wine 8 lacks. Node then crashes at its start. */
  private async hideVirtualAlloc2(): Promise<void> {
    const file = path.join(this.folder, 'prefix/drive_c/windows/system32/kernelbase.dll');
    // The new name keeps the exports sorted. Wine would load its own file instead of one that has its mark.
    const changed = fs
      .readFileSync(file, 'latin1')
      .replaceAll('\0VirtualAlloc2\0', '\0VirtualAlloc1\0')
      .replace('Wine builtin DLL', 'Wine changed DLL');
    fs.writeFileSync(`${file}.new`, changed, 'latin1');
    fs.renameSync(`${file}.new`, file);
    this.env.WINEDLLOVERRIDES = 'kernelbase=native';
  }

  async shutDown(): Promise<void> {
    await runToEnd('sh', ['-c', 'wineserver -k; wineserver -w'], { env: this.env });
  }

  private newFile(name: string): string {
    return path.join(this.folder, `${(this.runs += 1)}-${name}`);
  }

  /** Starts a line in cmd.exe. */
  start(line: string, cwd = this.home): Omit<Terminal, 'pressCtrlC'> {
    const file = this.newFile('output.txt');
    fs.writeFileSync(file, '');
    // Wine would add backslashes to the quotes of an argument.
    const env = { ...this.env, COMMAND_LINE: line };
    const child = startChild('sh', ['-c', 'exec wine cmd /c %COMMAND_LINE% >>"$0" 2>&1', file], { cwd, env });
    return { child, output: () => withoutWineNotice(fs.readFileSync(file, 'utf8')) };
  }

  async cmd(line: string, cwd = this.home): Promise<Outcome> {
    const { child, output } = this.start(line, cwd);
    return { code: await child.exited, output: output() };
  }

  /** Starts a script in PowerShell's window. It exits with the code of its last program. */
  startPowerShell(script: string, cwd = this.home): Terminal {
    const file = this.newFile('output.txt');
    const source = this.newFile('script.ps1');
    fs.writeFileSync(file, '');
    const append = `ForEach-Object { Add-Content -Encoding UTF8 '${this.pathOf(file)}' "$_" }`;
    const lines = ['[Console]::OutputEncoding = [Text.Encoding]::UTF8', `& {\n${script}\n} *>&1 | ${append}`];
    fs.writeFileSync(source, `\ufeff${lines.join('\n')}\nexit $LASTEXITCODE\n`);
    const options = ['-NoProfile', '-ExecutionPolicy', 'Bypass', '-File', this.pathOf(source)];
    const keys = new PassThrough();
    const line = `exec ${shellLine(['wine', windowsPowerShell, ...options])}`;
    const child = startChild('script', ['-qec', line, '/dev/null'], { cwd, env: this.env, input: keys });
    return { child, output: () => fs.readFileSync(file, 'utf8'), pressCtrlC: () => void keys.write('\x03') };
  }

  /** Opens a window with cmd.exe. The returned function types a line, and waits until the window shows the answer. */
  openWindow(cwd = this.home): (line: string, answer: RegExp) => Promise<void> {
    const keys = new PassThrough();
    const child = startChild('script', ['-qec', 'exec wine cmd', '/dev/null'], {
      cwd,
      env: this.env,
      input: keys,
    });
    onTestFinished(async () => void (await child.stop()));
    // The window wraps long lines.
    const screen = (): string => stripVTControlCharacters(child.output()).replace(/[\r\n]/g, '');
    return async (line, answer) => {
      await expect.poll(screen).toMatch(/[>\]] ?$/);
      const shownBefore = screen().length;
      keys.write(`${line}\r`);
      await expect.poll(() => screen().slice(shownBefore)).toMatch(answer);
    };
  }

  async powerShell(script: string, cwd = this.home): Promise<Outcome> {
    const { child, output } = this.startPowerShell(script, cwd);
    return { code: await child.exited, output: output() };
  }
}

/** Debian's launcher for Wine begins with advice about 32-bit programs. */
const withoutWineNotice = (text: string): string =>
  text.replace(/^it looks like wine32[^]*?wine32:i386"\n/, '');
