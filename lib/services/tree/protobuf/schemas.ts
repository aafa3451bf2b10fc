import 'server-only';
import { createHash } from 'node:crypto';
import { matchesReadablePath, subtreeRuleSource } from '@/lib/access/subtree-rules';
import { ApiError } from '@/lib/api/errors';
import { protoFilesMax } from '@/lib/api/limits';
import type { AddProtobufFiles, ProtobufHint, ProtobufResponse, SetProtobufPath } from '@/lib/api/protobuf';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { fromBase64, toBase64 } from '@/lib/data/values/bytes';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { parseOne, requireParsed, type Result } from '@/lib/services/core/parser-pool/parse';
import { configuredFiles } from './configured';
import { protoErrorText, type ProtoFileError } from '@/lib/data/protobuf/file-error';
import type { ProtoFile } from '@/lib/data/protobuf/read-file';
import { ruleFinder } from '@/lib/data/values/path-rules';
import { forgetFile, storeFiles, storeRule, storedFiles, storedRules, type Rule } from './store';

/**
 * The protobuf schemas that users added, in the configuration or on the page, and the message type for each path. They
 * are loaded on first use and reloaded after a change.
 */

interface LoadedSchemas {
  readonly pool: Result<'protobufPool'>;
  readonly revision: string;
  readonly files: readonly ProtoFile[];
}

async function load(cluster: ClusterSettings): Promise<LoadedSchemas> {
  const faults: ProtoFileError[] = [];
  const files = [...configuredFiles(cluster.protobuf, faults), ...storedFiles(cluster.id)];
  const outcome = await parseOne('protobufPool', null, files);
  if ('exceeded' in outcome)
    faults.push(
      ...files.map(({ name }) => ({
        file: name,
        line: null,
        reason: `parsing all files ${outcome.exceeded}`,
      })),
    );
  const made =
    'value' in outcome
      ? outcome.value
      : { set: new Uint8Array(), messages: new Map(), faults: [], defined: [] };
  const pool = { ...made, faults: [...faults, ...made.faults] };
  for (const fault of pool.faults)
    consoleHost().log.warn(
      { event: 'protobufFile', cluster: cluster.id, reason: protoErrorText(fault) },
      'a file with protobuf messages is not used',
    );
  return { pool, files, revision: createHash('sha256').update(pool.set).digest('hex').slice(0, 16) };
}

const loadedSchemas = perCluster(
  'protobuf',
  (cluster: ClusterSettings) => {
    const made = load(cluster);
    made.catch(() => loadedSchemas.forget(cluster.id));
    return made;
  },
  'forget',
);

/** A reload reads the files again, because they may have changed although their names did not. */
export function followSchemaFiles(): void {
  onSettingsChange(({ before }) => before.clusters.forEach(({ id }) => loadedSchemas.forget(id)));
}

/** Rules from the page come last, so that they override the configuration for the same path. */
function rulesOf({ id, protobuf }: ClusterSettings): Rule[] {
  return [...protobuf.messages, ...storedRules(id)];
}

/** Returns the message type for a path, or null if no rule matches. */
export async function protobufAt(cluster: ClusterSettings, path: string): Promise<ProtobufHint | null> {
  const rule = ruleFinder(rulesOf(cluster))(path);
  if (rule === null) return null;
  const { revision, pool } = await loadedSchemas(cluster);
  const { message } = rule;
  const isKnown = pool.defined.includes(message);
  const reasons = [`No file defines ${message}`, ...pool.faults.slice(0, 3).map(protoErrorText)];
  return { message, revision, fault: isKnown ? null : `${reasons.join('. ')}.` };
}

interface Schemas {
  /** The descriptors; null if no path has a message. */
  readonly set: Uint8Array | null;
  readonly messageAt: (path: string) => string | null;
  /** Regular expressions for the absolute paths that may have a message. */
  readonly hints: readonly string[];
}

export async function schemasByPath(cluster: ClusterSettings): Promise<Schemas> {
  const rules = rulesOf(cluster);
  if (rules.length === 0) return { set: null, messageAt: () => null, hints: [] };
  const { set, defined } = (await loadedSchemas(cluster)).pool;
  const names = new Set(defined);
  const ruleAt = ruleFinder(rules);
  const messageAt = (path: string): string | null => {
    const message = ruleAt(path)?.message;
    return message !== undefined && names.has(message) ? message : null;
  };
  const hints = rules.map(({ path }) => subtreeRuleSource(cluster.chroot, path));
  return { set, messageAt, hints };
}

/** A user with partial access gets only the messages that may occur in their part of the tree. */
export async function protobufOf(cluster: ClusterSettings): Promise<ProtobufResponse> {
  const all = await allProtobuf(cluster);
  const access = currentPermissions(cluster.id);
  if (access.hasAll('read')) return all;
  const paths = all.paths.filter(({ path }) => matchesReadablePath(access, path));
  const messages = new Set(paths.map(({ message }) => message));
  const part = await parseOne('protobufPart', (await loadedSchemas(cluster)).pool.set, [...messages]);
  return {
    ...all,
    paths,
    files: all.files.filter((file) => file.messages.some((message) => messages.has(message))),
    set: toBase64(requireParsed(part, 'the protobuf files')),
  };
}

async function allProtobuf(cluster: ClusterSettings): Promise<ProtobufResponse> {
  const { pool, revision, files } = await loadedSchemas(cluster);
  const added = new Map(storedFiles(cluster.id).map(({ name, at, by }) => [name, { at, by }]));
  const names = new Set([...files.map(({ name }) => name), ...pool.faults.map(({ file }) => file)]);
  return {
    revision,
    files: [...names].map((name) => ({
      name,
      messages: [...(pool.messages.get(name) ?? [])],
      faults: pool.faults.filter(({ file }) => file === name).map(protoErrorText),
      added: added.get(name) ?? null,
    })),
    paths: [
      ...cluster.protobuf.messages.map((rule) => ({ ...rule, isConfigured: true })),
      ...storedRules(cluster.id).map((rule) => ({ ...rule, isConfigured: false })),
    ],
    set: toBase64(pool.set),
  };
}

/** Adds all files or none, so that an invalid file is noticed immediately. */
export async function addFiles(
  cluster: ClusterSettings,
  { files }: AddProtobufFiles,
  by: string | null,
): Promise<ProtobufResponse> {
  const at = clock.now();
  const fresh = files.map(({ name, data }) => ({ name, bytes: fromBase64(data), at, by }));
  const names = new Set(fresh.map(({ name }) => name));
  const others = (await loadedSchemas(cluster)).files.filter(({ name }) => !names.has(name));
  if (others.length + fresh.length > protoFilesMax)
    throw new ApiError('TOO_MANY', `A cluster has at most ${protoFilesMax} files with protobuf messages.`);
  const pool = requireParsed(
    await parseOne('protobufPool', null, [...others, ...fresh]),
    'the protobuf files',
  );
  const faults = pool.faults.filter(({ file }) => names.has(file));
  if (faults.length > 0) {
    const lines = faults.map(protoErrorText);
    throw new ApiError('BAD_REQUEST', lines.join('\n'), { faults: lines });
  }
  storeFiles(cluster.id, fresh);
  loadedSchemas.forget(cluster.id);
  return protobufOf(cluster);
}

export function removeFile(cluster: ClusterSettings, name: string): Promise<ProtobufResponse> {
  forgetFile(cluster.id, name);
  loadedSchemas.forget(cluster.id);
  return protobufOf(cluster);
}

export function setPath(
  cluster: ClusterSettings,
  { path, message }: SetProtobufPath,
): Promise<ProtobufResponse> {
  storeRule(cluster.id, path, message);
  return protobufOf(cluster);
}
