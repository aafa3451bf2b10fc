import { isUtf8 } from 'node:buffer';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { creationOf, integerOf, pathOf, versionOf } from '@/lib/shell/operands';
import { aclText, parseAcl, statText } from '@/lib/shell/text';
import { encodedValue, valueToSet } from '@/lib/shell/values';
import type { Arguments } from '@/lib/shell/words';
import { aclValue, dataValue, nothing, statValue, type CliResult } from './answer';
import { listSubtree, outstandingMax, statOf, subtree } from './command';

/** The znode commands. ZooKeeper 3.4's positional arguments still work. */

const list = (names: readonly string[]): string => `[${names.join(', ')}]`;

/** Handles the old `ls path watch` form: returns whether to watch, and Apache's deprecation notice. */
function oldWatch(given: Arguments, old: string, current: string): { watch: boolean; notice?: string } {
  const isOld = given.operands.length > 1;
  const watch = isOld || given.flags.has('w');
  if (!isOld) return { watch };
  return { watch, notice: `'${old}' has been deprecated. Please use '${current}' instead.` };
}

async function ls(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const path = pathOf(given);
  const { watch, notice } = oldWatch(given, 'ls path [watch]', 'ls [-w] path');
  const extra = notice === undefined ? {} : { notice };
  if (given.flags.has('R')) {
    if (watch) await client.getData(path, true);
    const { paths, failure } = await listSubtree(client, path, watch);
    return { text: paths.join('\n'), value: failure === undefined ? paths : null, failure, ...extra };
  }
  const { children, stat } = (await client.getChildren(path, watch)).value;
  const names = [...children].sort();
  if (!given.flags.has('s')) return { text: list(names), value: names, ...extra };
  return {
    text: `${list(names)}\n${statText(stat)}`,
    value: { children: names, ...statValue(stat) },
    ...extra,
  };
}

async function get(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const path = pathOf(given);
  const { watch, notice } = oldWatch(given, 'get path [watch]', 'get [-s] [-w] path');
  const { data, stat } = (await client.getData(path, watch)).value;
  const encoded = encodedValue(given, data);
  const text = encoded ?? data?.toString('utf8') ?? 'null';
  const isLossy = encoded === null && data !== null && !isUtf8(data);
  const hasStat = given.flags.has('s');
  return {
    text: hasStat ? `${text}\n${statText(stat)}` : text,
    value: { ...dataValue(data), ...(hasStat ? statValue(stat) : {}) },
    ...(isLossy && {
      textNotice: `The value of ${path} is not UTF-8, so U+FFFD replaces some bytes. To copy it, use get -b and set -b.`,
    }),
    ...(notice === undefined ? {} : { notice }),
  };
}

async function set(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const version = versionOf(given, 2);
  const { value } = await client.setData(pathOf(given), Buffer.from(valueToSet(given)), version);
  return { text: given.flags.has('s') ? statText(value) : null, value: statValue(value) };
}

async function stat(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const { watch, notice } = oldWatch(given, 'stat path [watch]', 'stat [-w] path');
  const found = await statOf(client, pathOf(given), watch);
  return { text: statText(found), value: statValue(found), ...(notice === undefined ? {} : { notice }) };
}

async function create(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const { path, data, acl, mode, ttlMs } = creationOf(given);
  const bytes = data === null ? null : Buffer.from(data);
  const { value } = await client.create(path, bytes, acl ?? openAcl, mode, ttlMs ?? 0);
  return { text: `Created ${value.path}`, value: { path: value.path, ...statValue(value.stat) } };
}

async function remove(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const [, old] = given.operands;
  await client.delete(pathOf(given), versionOf(given, 1));
  if (old === undefined) return nothing;
  return {
    ...nothing,
    notice: "'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.",
  };
}

async function deleteAll(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const batch = given.values.get('b');
  const asked = batch === undefined ? outstandingMax : integerOf(batch, '-b');
  const batchSize = Math.max(1, Math.min(asked, outstandingMax));
  const paths = (await subtree(client, pathOf(given))).reverse();
  for (let from = 0; from < paths.length; from += batchSize) {
    // Requests on one connection keep their order, so children are deleted before their parents.
    await Promise.all(
      paths.slice(from, from + batchSize).map(async (path) => {
        try {
          await client.delete(path, -1);
        } catch (error) {
          if (!isKeeperError(error, 'NONODE')) throw error;
        }
      }),
    );
  }
  return { text: null, value: { deleted: paths.length } };
}

async function getAcl(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const { acl, stat: found } = (await client.getACL(pathOf(given))).value;
  if (!given.flags.has('s')) return { text: aclText(acl), value: aclValue(acl) };
  return {
    text: `${aclText(acl)}\n${statText(found)}`,
    value: { acl: aclValue(acl), ...statValue(found) },
  };
}

async function setAcl(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const path = pathOf(given);
  const acl = parseAcl(given.operands[1]!);
  if (given.flags.has('R')) {
    for (const each of await subtree(client, path)) await client.setACL(each, acl, given.version);
    return nothing;
  }
  const { value } = await client.setACL(path, acl, given.version);
  return { text: given.flags.has('s') ? statText(value) : null, value: statValue(value) };
}

async function getEphemerals(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const prefix = given.operands.length === 0 ? '/' : pathOf(given);
  const paths = (await client.getEphemerals(prefix)).value.sort();
  return { text: list(paths), value: paths };
}

async function getAllChildrenNumber(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  const { value } = await client.getAllChildrenNumber(pathOf(given));
  return { text: String(value), value };
}

async function sync(client: ZooKeeperClient, given: Arguments): Promise<CliResult> {
  await client.sync(pathOf(given));
  return { text: 'Sync is OK', value: null };
}

export const nodeCommands = {
  ls,
  get,
  set,
  stat,
  create,
  delete: remove,
  deleteall: deleteAll,
  getAcl,
  setAcl,
  sync,
  getAllChildrenNumber,
  getEphemerals,
};
