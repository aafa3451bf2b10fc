import type { FileDecoder } from '@/lib/base/file-text';
import { ConfigIssueCollector } from './collector';
import type { ConfigIssue } from './errors';

/**
 * Carries secrets from one load of the configuration to the next, so that a file that is missing during a rotation
 * interrupts nothing. A secret is reused only by the same owner, for the same field and the same files.
 */

export interface MissingFile {
  /** As the configuration names it. */
  readonly file: string;
  readonly issue: ConfigIssue;
}

interface RememberedSecret {
  readonly owner: string;
  readonly field: string;
  readonly value: unknown;
  /** The files that `value` was read from. */
  readonly files: ReadonlySet<string>;
  /** Empty if `value` was read in this load. */
  readonly missing: readonly MissingFile[];
}

export interface MemoryInputs {
  readonly readText: (path: string, decode?: FileDecoder) => string;
  readonly memory?: SecretMemory | undefined;
  /** Set by `ownedBy`. Without it, nothing is remembered. */
  readonly owner?: string | undefined;
}

/** The secrets of one load. Those that the load does not ask for are forgotten. */
export class SecretMemory {
  readonly #last: ReadonlyMap<string, RememberedSecret>;
  readonly #current = new Map<string, RememberedSecret>();

  /** `applied` belongs to the settings in force. */
  constructor(applied?: SecretMemory) {
    this.#last = applied === undefined ? new Map() : applied.#current;
  }

  /** The missing files whose last content is in use. */
  get missing(): MissingFile[] {
    return [...this.#current.values()].flatMap(({ missing }) => missing);
  }

  recall(key: string): RememberedSecret | undefined {
    return this.#last.get(key);
  }

  hadSecret(owner: string, field: string): boolean {
    return this.#last.values().some((secret) => secret.owner === owner && secret.field === field);
  }

  store(key: string, secret: RememberedSecret): void {
    this.#current.set(key, secret);
  }

  /** Returns the errors that the owner's remembered secrets had covered. */
  forget(owner: string): ConfigIssue[] {
    const own = [...this.#current].filter(([, secret]) => secret.owner === owner);
    for (const [key] of own) this.#current.delete(key);
    return own.flatMap(([, { missing }]) => missing.map(({ issue }) => issue));
  }
}

/** `owner` must include every setting that decides where its secrets are sent. */
export const ownedBy = <Inputs extends MemoryInputs>(
  inputs: Inputs,
  owner: unknown,
): Inputs & { readonly owner: string } => ({ ...inputs, owner: JSON.stringify(owner) });

interface SecretUse {
  readonly field: string;
  readonly reference: unknown;
}

/** An entry may move within its list. */
const unnumbered = (field: string): string => field.replaceAll(/\[\d+\]/g, '');

const keyOf = (owner: string, { field, reference }: SecretUse): string =>
  JSON.stringify([owner, unnumbered(field), reference]);

/** Whether the settings in force have a secret for this field, under another reference. */
export function replacesSecret(use: SecretUse, { memory, owner }: MemoryInputs): boolean {
  if (memory === undefined || owner === undefined) return false;
  return memory.recall(keyOf(owner, use)) === undefined && memory.hadSecret(owner, unnumbered(use.field));
}

/**
 * Returns the result of `read`, or its last result if files that it read then are missing now. Files that only work
 * together, such as a certificate and its key, belong in one call, so that an old one is never paired with a new one.
 */
export function readOrKeep<Inputs extends MemoryInputs, Value>(
  use: SecretUse,
  inputs: Inputs,
  collect: ConfigIssueCollector,
  read: (inputs: Inputs, collect: ConfigIssueCollector, last: Value | undefined) => Value,
): Value {
  const { memory, owner } = inputs;
  if (memory === undefined || owner === undefined) return read(inputs, collect, undefined);
  const key = keyOf(owner, use);
  const last = memory.recall(key);
  const files = new Set<string>();
  const readText = (name: string, decode?: FileDecoder): string => {
    files.add(name);
    return inputs.readText(name, decode);
  };
  const own = new ConfigIssueCollector();
  const value = read({ ...inputs, readText, owner: undefined }, own, last?.value as Value | undefined);
  if (own.faults.length === 0) {
    memory.store(key, { owner, field: unnumbered(use.field), value, files, missing: [] });
    return value;
  }
  const missing = own.faults.flatMap((issue): MissingFile[] => {
    const file = own.missingFileOf(issue);
    return file === null ? [] : [{ file, issue }];
  });
  // A JAAS file may name another keytab under the same reference.
  const hasSameFiles = [...files].every((file) => last?.files.has(file));
  if (last === undefined || !hasSameFiles || missing.length < own.faults.length) {
    collect.addAll(own);
    return value;
  }
  memory.store(key, { ...last, missing });
  return last.value as Value;
}
