import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { resolveConfig } from '@/lib/config/resolve';
import { movablePorts } from '@/lib/launch/movable-ports';
import { parseOptions } from '@/lib/launch/options';
import { configInputs } from '@/lib/launch/read-config';
import { removeDir, tempDir } from '../../support/temp';

let dir: string;
beforeAll(async () => void (dir = await tempDir('movable')));
afterAll(() => removeDir(dir));

function movable({ args = '', env = {}, file = '', hasTerminal = true }): string {
  writeFileSync(path.join(dir, 'zoodeck.yaml'), file);
  const words = [...args.split(' ').filter(Boolean), ...(file === '' ? [] : ['--config', 'zoodeck.yaml'])];
  const options = parseOptions(words, '0', { checkout: true, start: 'npm start --' });
  const inputs = configInputs(options, { NODE_ENV: 'test', ...env }, dir);
  const ports = movablePorts(inputs, resolveConfig(inputs).settings, hasTerminal);
  return Object.entries(ports)
    .flatMap(([name, is]) => (is ? name : []))
    .join();
}

test.each([
  [{}, 'console,bundled'],
  [{ hasTerminal: false }, 'console,bundled'],
  [{ args: '--data other' }, 'console,bundled'],
  [{ env: { ZOODECK_PORT: '', ZOODECK_SINGLE: '0' } }, 'console,bundled'],
  [{ args: '--port 3000' }, 'bundled'],
  [{ env: { ZOODECK_PORT: '3000' } }, 'bundled'],
  [{ file: 'port: 3000' }, 'bundled'],
  [{ args: '--server-port 2181' }, 'console'],
  [{ args: '--peer-port 2188' }, 'console'],
  [{ args: '--single' }, 'console'],
  [{ args: '--with-server' }, 'console'],
  [{ env: { ZOODECK_SERVER_PORT: '2181' } }, 'console'],
  [{ env: { ZOODECK_SINGLE: 'true' } }, 'console'],
])('a port that the user named never moves: %j', (start, expected) => {
  expect(movable(start)).toBe(expected);
});

test.each([
  { env: { ZOODECK_HOST: '::', ZOODECK_REQUIRE_LOGIN: 'false' } },
  { env: { container: 'podman' } },
  { env: { KUBERNETES_SERVICE_HOST: '10.96.0.1' } },
  { env: { INVOCATION_ID: 'a1' }, hasTerminal: false },
  { env: { SUPERVISOR_ENABLED: '1' }, hasTerminal: false },
  { env: { pm_id: '0' }, hasTerminal: false },
  { env: { XPC_SERVICE_NAME: 'org.example.zoodeck' }, hasTerminal: false },
  { env: { ZOODECK_TRUSTED_PROXIES: '127.0.0.1' } },
  { args: '--base-path /zk' },
  { file: 'publicUrl: https://zk.example.org' },
  { file: "{ login: { users: true }, roles: [{ name: all, who: ['*'], can: [all] }] }" },
])('no port moves in a container, in a service or behind a proxy: %j', (start) => {
  expect(movable(start)).toBe('');
});

test.each([
  { env: { INVOCATION_ID: 'a1' }, hasTerminal: true },
  { env: { XPC_SERVICE_NAME: '0' }, hasTerminal: false },
  { env: { XPC_SERVICE_NAME: 'application.com.jetbrains.intellij.1.2' }, hasTerminal: false },
])('a desktop’s terminal or IDE is not a service: %j', (start) => {
  expect(movable(start)).toBe('console,bundled');
});
