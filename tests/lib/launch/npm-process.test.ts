import { describe, expect, test } from 'vitest';
import { isUnderNohup, npmWatch, type ProcessTable } from '@/lib/launch/npm-process';

const script = 'node lib/launch/start.mjs';
const env = { npm_lifecycle_event: 'start', npm_lifecycle_script: script };

interface Row {
  parent: number;
  readonly session: number;
  readonly variables: Readonly<Record<string, string>>;
}
const row = (parent: number, session: number, variables: Row['variables'] = {}): Row => ({
  parent,
  session,
  variables,
});

/** A terminal (100), npm (200), its shell (201) and the launcher (202), on a system where process 1 adopts orphans. */
function usual(): Record<number, Row> {
  return {
    1: row(0, 1),
    100: row(1, 100),
    200: row(100, 100),
    201: row(200, 100, env),
    202: row(201, 100, env),
  };
}

function tableOf(rows: Record<number, Row>, pid = 202): ProcessTable {
  return {
    pid,
    parent: () => rows[pid]!.parent,
    facts: (of) => rows[of] ?? null,
    variable: (of, name) => rows[of]?.variables[name] ?? null,
    isRunning: (of) => rows[of] !== undefined,
  };
}

function end(rows: Record<number, Row>, pid: number): void {
  delete rows[pid];
  for (const other of Object.values(rows)) if (other.parent === pid) other.parent = 1;
}

const watch = (rows: Record<number, Row>, pid?: number) => npmWatch(env, tableOf(rows, pid), 'linux');

describe('on Linux', () => {
  test.each([
    ['npm', 200],
    ['its shell', 201],
  ])('detects that %s exited, both while watching and before the first check', (_, pid) => {
    const rows = usual();
    const hasEnded = watch(rows)!;
    expect(hasEnded()).toBe(false);
    end(rows, pid);
    expect(hasEnded()).toBe(true);
    expect(watch(rows)!()).toBe(true);
  });

  test('keeps running when the terminal that started npm exits', () => {
    const rows = usual();
    const hasEnded = watch(rows)!;
    end(rows, 100);
    expect(hasEnded()).toBe(false);
  });

  test('works when npm is the first process of a container', () => {
    const rows = { 1: row(0, 1), 20: row(1, 1, env), 21: row(20, 1, env) };
    const hasEnded = watch(rows, 21)!;
    expect(hasEnded()).toBe(false);
    end(rows, 20);
    expect(hasEnded()).toBe(true);
  });

  test('works when npm is a session leader, as under systemd', () => {
    const rows = { 1: row(0, 1), 50: row(1, 50), 51: row(50, 50, env), 52: row(51, 50, env) };
    const hasEnded = watch(rows, 52)!;
    expect(hasEnded()).toBe(false);
    end(rows, 50);
    expect(hasEnded()).toBe(true);
  });

  test('does not watch npm if the console is detached or runs in a terminal that npm opened', () => {
    const setsid = { ...usual(), 202: row(201, 202, env) };
    expect(watch(setsid)).toBeNull();
    // A daemon tool creates a session, its first process (300) exits, and process 1 adopts the console.
    const daemon = { ...usual(), 202: row(1, 300, env) };
    expect(watch(daemon)).toBeNull();
    const terminal = { ...usual(), 300: row(200, 300, env), 301: row(300, 300, env) };
    expect(watch(terminal, 301)).toBeNull();
  });

  test('does not watch npm if the system hides other users’ processes or has no /proc', () => {
    const { 202: launcher, 201: shell } = usual();
    expect(watch({ 201: shell!, 202: launcher! })).toBeNull();
    expect(npmWatch(env, { ...tableOf(usual()), facts: () => null }, 'linux')).toBeNull();
  });
});

test('detects npm’s exit by reparenting on macOS and by the parent’s exit on Windows', () => {
  for (const platform of ['darwin', 'win32']) {
    const rows = usual();
    const table = { ...tableOf(rows), parent: () => (platform === 'win32' ? 201 : rows[202]!.parent) };
    const hasEnded = npmWatch(env, table, platform)!;
    expect(hasEnded(), platform).toBe(false);
    end(rows, 201);
    expect(hasEnded(), platform).toBe(true);
  }
});

test.each([
  ['zoodeck &', true],
  ['nohup zoodeck >log 2>&1 & echo started', true],
  ['zoodeck >log 2>&1', false],
  ['zoodeck &>log', false],
  ['npm run build && zoodeck', false],
])('the script %s runs in the background: %s', (line, isApart) => {
  const found = npmWatch({ ...env, npm_lifecycle_script: line }, tableOf(usual()), 'linux');
  expect(found === null).toBe(isApart);
});

test('does not watch npm if npm did not start the process', () => {
  expect(npmWatch({}, tableOf(usual()), 'linux')).toBeNull();
});

test('detects nohup from the _ variable of this process or of npm', () => {
  const rows = usual();
  expect(isUnderNohup(env, tableOf(rows), 'linux')).toBe(false);
  expect(isUnderNohup({ _: '/usr/bin/nohup' }, tableOf(rows), 'darwin')).toBe(true);
  rows[200] = row(100, 100, { _: '/usr/bin/nohup' });
  expect(isUnderNohup({ ...env, _: '/usr/bin/node' }, tableOf(rows), 'linux')).toBe(true);
});
