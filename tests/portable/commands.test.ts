import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import manifest from '@/package.json';
import { runToEnd, startChild, type Child } from '../support/child';
import { fourLetter } from '../support/four-letter';
import { root, zooCfg } from '../support/member';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** The package's commands are Node programs for Windows's sake. On Linux, zkServer must still behave as the script does. */

let home: string;
let port: number;
beforeEach(async () => {
  home = await tempDir('commands');
  port = await freePort();
  for (const name of ['bin', 'conf']) fs.mkdirSync(path.join(home, name));
  for (const [name, file] of Object.entries(manifest.bin))
    fs.symlinkSync(path.join(root, file), path.join(home, 'bin', name));
  const settings = { dataDir: path.join(home, 'data'), clientPort: port, 'admin.enableServer': false };
  fs.writeFileSync(path.join(home, 'conf/zoo.cfg'), zooCfg(settings));
});
afterEach(() => removeDir(home));

test('npm can start every command on Windows, and each has a batch file', () => {
  for (const [name, file] of Object.entries(manifest.bin)) {
    expect(fs.readFileSync(path.join(root, file), 'utf8')).toMatch(/^#!\/usr\/bin\/env node\n/);
    const batch = fs.readFileSync(path.join(root, `server/bin/${name}.cmd`), 'latin1');
    expect(batch).toContain(file.replaceAll('/', '\\'));
    // cmd.exe reads the file in the system's code page.
    expect(batch).toMatch(/^([ -~]*\r\n)+$/);
  }
});

describe('on Linux', () => {
  let env: Record<string, string>;
  beforeEach(() => {
    env = { PATH: `${home}/bin:${process.env.PATH}` };
  });

  async function serving(): Promise<{ command: Child; pid: number }> {
    const command = startChild('zkServer', ['start-foreground'], { cwd: '/', env });
    onTestFinished(async () => void (await command.stop()));
    await until('it serves', () => command.output().includes('Serving') || !command.running() || undefined);
    expect(await fourLetter(port, 'srvr')).toContain('Mode: standalone');
    return { command, pid: Number(await runToEnd('pgrep', ['-f', `Dproc_zookeeper ${home}`])) };
  }

  test('java.env beside the link’s folder sets the flags and the limits of the server', async () => {
    fs.writeFileSync(path.join(home, 'conf/java.env'), 'JVMFLAGS=-Xmx3g\nulimit -n 777\n');
    const { command, pid } = await serving();
    expect(pid).toBe(command.pid);
    expect(fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8')).toContain('--max-old-space-size=3072');
    expect(fs.readFileSync(`/proc/${pid}/limits`, 'utf8')).toMatch(/Max open files +777 /);
  });

  test.each(['SIGTERM', 'SIGINT', 'SIGHUP'])('%s stops the server gracefully', async (signal) => {
    const { command } = await serving();
    process.kill(command.pid, signal);
    expect(await command.exited).toBe(0);
    expect(command.output()).toContain(`Stopping on ${signal}.`);
    expect(command.output()).not.toMatch(/Warning/);
  });

  test('kill -9 of the command ends even a frozen server, and the reverse', async () => {
    const frozen = await serving();
    process.kill(frozen.pid, 'SIGSTOP');
    // This waits until every process has closed the output.
    expect(await frozen.command.kill()).toBe('SIGKILL');

    const { command, pid } = await serving();
    process.kill(pid, 'SIGKILL');
    expect(await command.exited).toBe('SIGKILL');
  });

  test('a server in the background outlives the command, and the exit codes are the script’s', async () => {
    const codeOf = (name: string, ...args: string[]) => startChild(name, args, { cwd: home, env }).exited;
    onTestFinished(async () => void (await codeOf('zkServer', 'stop')));
    expect(await codeOf('zkServer', 'start')).toBe(0);
    expect(await codeOf('zkServer', 'start')).toBe(1);
    expect(await codeOf('zkCli', '-server', `127.0.0.1:${port}`, 'ls', '/')).toBe(0);
    expect(await codeOf('zkCli', '-server', `127.0.0.1:${port}`, 'unknown')).toBe(127);
    expect(await codeOf('zkServer', 'stop')).toBe(0);
    expect(await codeOf('zkServer')).toBe(2);
    expect(await codeOf('zkServer', 'start-foreground', 'missing.cfg')).toBe(2);
  });

  test('a systemd service without a zoo.cfg does not start an empty server', async () => {
    fs.rmSync(path.join(home, 'conf'), { recursive: true });
    const unit = 'SYSTEMD_EXEC_PID=$$ exec zkServer start-foreground';
    const service = startChild('sh', ['-c', unit], { cwd: home, env: { ...env, XDG_DATA_HOME: home } });
    expect([await service.exited, service.output()]).toEqual([2, expect.stringContaining('systemd service')]);
  });
});
