import type { Acl } from '@/lib/protocol/data';
import { forbiddenCharacter } from '@/lib/protocol/path';
import type { CreateMode } from '@/lib/protocol/proto';
import type { Limits } from '@/lib/protocol/quota';
import { usageOf } from './grammar';
import { parseAcl } from './text';
import { CommandError, type Arguments } from './words';

export function pathOf(given: Arguments): string {
  const path = given.operands[0]!;
  checkPath(path);
  return path;
}

/** Throws a CommandError with the wording of Apache's PathUtils for an invalid path. */
export function checkPath(path: string): void {
  if (path === '') throw new CommandError('Path length must be > 0');
  if (!path.startsWith('/')) throw new CommandError('Path must start with / character');
  if (path === '/') return;
  if (path.endsWith('/')) throw new CommandError('Path must not end with / character');
  const { reason, at } = firstPathError(path) ?? {};
  if (reason !== undefined)
    throw new CommandError(`Invalid path string "${path}" caused by ${reason} @${at}`);
}

const pathErrors = [
  [/\0/, 'null character not allowed', 0],
  [/\/\//, 'empty node name specified', 1],
  // Apache reports the index of the last dot.
  [/\/\.(?=\/|$)/, 'relative paths not allowed', 1],
  [/\/\.\.(?=\/|$)/, 'relative paths not allowed', 2],
  [forbiddenCharacter, 'invalid character', 0],
] as const;

/** Returns the error with the lowest index. */
function firstPathError(path: string): { readonly reason: string; readonly at: number } | null {
  const found = pathErrors.flatMap(([pattern, reason, offset]) => {
    const start = path.search(pattern);
    return start < 0 ? [] : [{ reason, at: start + offset }];
  });
  return found.sort((one, other) => one.at - other.at)[0] ?? null;
}

export function integerOf(text: string, what: string): number {
  if (!/^-?\d{1,15}$/.test(text)) throw new CommandError(`${what} must be a whole number, not ${text}`);
  return Number(text);
}

function createMode({ flags }: Arguments, hasTtl: boolean): CreateMode {
  const isSequential = flags.has('s');
  if (flags.has('c')) {
    if (flags.has('e') || isSequential)
      throw new CommandError(
        '-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.',
      );
    if (hasTtl) throw new CommandError('TTLs cannot be used with Container znodes');
    return 'container';
  }
  if (hasTtl) {
    if (flags.has('e')) throw new CommandError('TTLs cannot be used with Ephemeral znodes');
    return isSequential ? 'persistentSequentialWithTtl' : 'persistentWithTtl';
  }
  if (flags.has('e')) return isSequential ? 'ephemeralSequential' : 'ephemeral';
  return isSequential ? 'persistentSequential' : 'persistent';
}

export interface Creation {
  readonly path: string;
  readonly data: string | null;
  readonly acl: readonly Acl[] | null;
  readonly mode: CreateMode;
  readonly ttlMs: number | null;
}

export function creationOf(given: Arguments): Creation {
  const [path = '', data = null, acl] = given.operands;
  // Validate it with a sequence suffix, because a sequential znode's path may end in a slash.
  checkPath(given.flags.has('s') ? `${path}1` : path);
  const ttl = given.values.get('t');
  if (ttl !== undefined && !/^\d{1,15}$/.test(ttl))
    throw new CommandError('-t argument must be a long value');
  const mode = createMode(given, ttl !== undefined);
  return {
    path,
    data,
    mode,
    acl: acl === undefined ? null : parseAcl(acl),
    ttlMs: ttl === undefined ? null : Number(ttl),
  };
}

/** Returns the value of `-v`, or the version operand of ZooKeeper 3.4. */
export function versionOf({ operands, version }: Arguments, legacyIndex: number): number {
  const old = operands[legacyIndex];
  return old === undefined ? version : integerOf(old, 'the version');
}

export const fieldOf: Readonly<Record<string, keyof Limits>> = {
  n: 'count',
  b: 'bytes',
  N: 'countHard',
  B: 'bytesHard',
};

const countMax = 2 ** 31 - 1;

/** Parses a quota limit. A count must be at least 1, and bytes at least 0. */
export function limitOf(letter: string, text: string): number {
  const value = integerOf(text, `-${letter}`);
  const isCount = letter.toLowerCase() === 'n';
  if (isCount && value < 1) throw new CommandError('the num quota must be greater than zero');
  if (isCount && value > countMax)
    throw new CommandError(`-${letter} must not be above ${countMax}, and is ${value}`);
  if (value < 0) throw new CommandError('the bytes quota must be greater than or equal to zero');
  return value;
}

const modes: Readonly<Record<string, 'persistent' | 'persistentRecursive'>> = {
  PERSISTENT: 'persistent',
  PERSISTENT_RECURSIVE: 'persistentRecursive',
};

export function watchModeOf(given: Arguments): 'persistent' | 'persistentRecursive' {
  const mode = modes[(given.values.get('m') ?? 'PERSISTENT_RECURSIVE').toUpperCase()];
  if (mode === undefined) throw new CommandError(usageOf('addWatch'));
  return mode;
}

const watchKinds = { c: 'children', d: 'data', p: 'persistent', r: 'persistentRecursive', a: 'any' } as const;

export function watchKindOf(given: Arguments): (typeof watchKinds)[keyof typeof watchKinds] {
  const wanted = Object.entries(watchKinds).filter(([letter]) => given.flags.has(letter));
  if (wanted.length > 1) throw new CommandError('-c, -d, -p, -r and -a are mutually exclusive');
  return wanted[0]?.[1] ?? 'any';
}
