import fs from 'node:fs';
import { inheritedAcl, isProtectedAcl } from '@/lib/api/access-rules';
import type { AclEntry } from '@/lib/api/common';
import type { MisreadField } from '@/lib/api/text-writing';
import type { ZooKeeperClient } from '@/lib/client/client';
import { parseConnectionString } from '@/lib/base/connection-string';
import { BackupError } from '@/lib/data/backup/error';
import type { ContentDifference } from '@/lib/data/compare/contents';
import { planZnodeSync } from '@/lib/data/compare/plan';
import {
  planEndLine,
  planHeadLine,
  planHeadOf,
  planLineText,
  planLines,
  plannedOf,
  type PlannedLine,
} from '@/lib/data/compare/plan-file';
import type { CompareRules } from '@/lib/data/compare/rules';
import { checkPlannedWrite, sendPlannedWrite } from '@/lib/data/subtree/planned-write';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { absolutePath, parentPath, pathDepth } from '@/lib/protocol/path';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { StorageError } from '@/server/storage/errors';
import { AccessReview, liveAcls } from './access-review';
import { openClusterClient, type ClusterClientHandle, type ClusterClientOptions } from './cluster-client';
import type { SideContent } from './compare-contents';
import type { LineOutput } from './output';
import { counted } from './progress';
import { readLiveZnode } from './restore-node';
import { RestoredParents } from './restore-parents';
import { printParentsPlan, printParentsResult } from './restore-parents-text';

/** `zkData compare --plan` writes the changes that sync the right side with the left. `zkData apply` runs them later. */

const openEntries = aclView(openAcl);
function misreadWarning(path: string, { typed, reads, type, dotenv }: MisreadField): string {
  const shown = (text: string | null): string => (text === null ? 'no valid value' : JSON.stringify(text));
  if (dotenv !== undefined)
    return `${path}: for ${shown(typed)}, Java reads ${shown(reads)} and dotenv reads ${shown(dotenv)}. Choose with --key-value-format.`;
  const read = type === 'text' ? shown(reads) : type === 'null' ? type : `the ${type} ${reads}`;
  return `${path}: for ${shown(typed)}, the application reads ${read}. To write it as text, use --escapes always.`;
}

const depthOf = ({ path }: PlannedLine): number => pathDepth(path);

export class ComparePlan {
  private readonly lines: PlannedLine[] = [];
  private readonly notes: string[] = [];
  /** The number of children of each znode on the right side. */
  private readonly children = new Map<string, number>();
  /** The ACLs of the right side that deny everyone Read or Write. */
  private readonly protectedAcls = new Map<string, readonly AclEntry[]>();
  private readonly access = new AccessReview((path) => this.protectedAcls.get(path) ?? openEntries);
  private keptAcls = 0;
  private inheritedAcls = 0;

  constructor(
    private readonly file: string,
    private readonly right: string,
    private readonly rules: CompareRules,
    private readonly scope: Readonly<Record<'isNewOnly' | 'keepsAcls' | 'inheritsAcls', boolean>>,
    private readonly warn: (sentence: string) => void,
  ) {
    if (fs.existsSync(right) || typeof parseConnectionString(right) === 'string')
      throw new StorageError('--plan needs a running cluster as the second side, such as host:port/path.');
    if (fs.existsSync(file)) throw new StorageError(`${file} exists already; name another file.`);
  }

  add({ path, is, in: parts }: ContentDifference, left: SideContent | null, right: SideContent | null): void {
    if (this.scope.isNewOnly && is !== 'left') return;
    const { versions } = right ?? {};
    const current = right === null || versions === undefined ? null : { ...right, versions };
    const synced = parts.filter((part) => part !== 'acl' || !this.scope.keepsAcls);
    this.keptAcls += parts.length - synced.length;
    const {
      lines,
      stays,
      substitutions = [],
      copiesIgnored,
      misread,
    } = planZnodeSync(left, current, synced, this.rules);
    if (stays !== null)
      this.warn(`${path} is ${lines.length === 0 ? 'not' : 'only partly'} in the plan: ${reasons[stays]}.`);
    if (copiesIgnored === true)
      this.warn(`${path} has no value yet, so it gets the ignored fields of the first side.`);
    if (misread !== undefined) this.warn(misreadWarning(path, misread));
    this.lines.push(...lines);
    for (const { op, acl } of lines) if (op === 'acl') this.access.setAcl(path, right!.acl, acl!);
    const counts = new Map<string, number>();
    for (const { from, to } of substitutions)
      counts.set(`${from} -> ${to}`, (counts.get(`${from} -> ${to}`) ?? 0) + 1);
    for (const [words, count] of counts)
      this.notes.push(`${path}: ${counted(count, 'substitution')} ${words}`);
  }

  count(path: string, acl: readonly Acl[] | null): void {
    const entries = aclView(acl ?? []);
    if (isProtectedAcl(entries)) this.protectedAcls.set(path, entries);
    if (path !== '/') this.children.set(parentPath(path), (this.children.get(parentPath(path)) ?? 0) + 1);
  }

  /** `creates` must list parents first. */
  private withParentAcls(creates: readonly PlannedLine[]): readonly PlannedLine[] {
    if (!this.scope.inheritsAcls) return creates;
    const nearest = new Map(this.protectedAcls);
    return creates.map((line) => {
      const acl = line.path === '/' ? undefined : nearest.get(parentPath(line.path));
      if (acl === undefined) return line;
      nearest.set(line.path, acl);
      const inherited = hiddenDigest(acl) === null ? inheritedAcl(line.acl!, acl) : null;
      if (inherited !== null) {
        this.inheritedAcls += 1;
        return { ...line, acl: [...inherited] };
      }
      this.warn(`${line.path} gets the ACL of the first side, because its parent's is hidden or more open.`);
      return line;
    });
  }

  /** `deletes` must list children first. Drops the deletes of znodes that keep a child. */
  private deletable(deletes: readonly PlannedLine[]): PlannedLine[] {
    const { children } = this;
    return deletes.filter(({ path }) => {
      const isEmpty = (children.get(path) ?? 0) === 0;
      if (isEmpty) children.set(parentPath(path), (children.get(parentPath(path)) ?? 0) - 1);
      else this.warn(`${path} is not in the plan: it has children that stay.`);
      return isEmpty;
    });
  }

  async write(out: LineOutput): Promise<void> {
    const connection = parseConnectionString(this.right);
    const root = typeof connection === 'string' ? '/' : connection.chroot || '/';
    const of = (ops: readonly PlannedLine['op'][]) => this.lines.filter(({ op }) => ops.includes(op));
    // Parents are created before their children, and deleted after them.
    const ordered = [
      ...this.withParentAcls(of(['create']).sort((one, other) => depthOf(one) - depthOf(other))),
      ...of(['set', 'acl']),
      ...this.deletable(of(['delete']).sort((one, other) => depthOf(other) - depthOf(one))),
    ];
    const text = [
      planHeadLine({ cluster: '', root, at: new Date().toISOString() }),
      ...ordered.map(planLineText),
      planEndLine,
    ];
    fs.writeFileSync(this.file, text.join(''), { mode: 0o600, flag: 'wx' });
    for (const note of this.notes) out.line(note);
    for (const { op, path, acl } of ordered) if (op === 'create') await this.access.create(path, acl!);
    this.access.print(out);
    if (this.inheritedAcls > 0)
      out.line(`The plan gives ${counted(this.inheritedAcls, 'new znode')} the ACL of a protected parent.`);
    if (this.keptAcls > 0) out.line(`The ACLs of ${counted(this.keptAcls, 'znode')} differ, and are kept.`);
    out.line(`${this.file}: ${counted(ordered.length, 'change')} of ${root}`);
  }
}

const reasons = {
  unreadable: 'it could not be read',
  ephemeral: 'it belongs to a session',
  kind: 'its kind or TTL cannot be changed',
  onPurpose: 'its ignored fields cannot be kept exactly',
  unparsed: 'its value may have an ignored field, and cannot be parsed',
  substitution: 'a substitution cannot be applied to its value exactly',
  undecodable: 'its value may contain the text of a rule, but cannot be decoded',
  encoding: 'the encoding of its value lacks a character of the new text',
} as const;

export interface ApplyOptions extends ClusterClientOptions {
  readonly to?: string;
  readonly dryRun?: boolean;
  readonly counterLimit?: number;
}

const conflictTexts = {
  NODEEXISTS: 'it exists by now',
  NONODE: 'it is gone',
  // Only the Stat is read, so only a delete can be found to be done.
  done: 'it is gone',
  CHANGED: 'somebody changed it since',
  BADVERSION: 'somebody changed it since',
} as const;

/** What a dry run would have changed by now. */
interface DryRun {
  /** The created znodes and their parents. */
  readonly existing: Set<string>;
  /** The number of each znode's deleted children. */
  readonly deletedChildren: Map<string, number>;
}

/** Returns why the change is skipped, or null. */
async function apply(
  client: ZooKeeperClient,
  path: string,
  line: PlannedLine,
  dry: DryRun | null,
): Promise<string | null> {
  // A create needs no Stat, which the ACL of an existing znode may hide.
  if (line.op === 'create' && (await readLiveZnode(client, path)) !== null) return conflictTexts.NODEEXISTS;
  const stat = line.op === 'create' ? null : (await client.exists(path)).value;
  const result = checkPlannedWrite(line, stat && { stat, data: 'noAuth', acl: null });
  if (result !== 'send') return conflictTexts[result];
  if (line.op === 'delete') {
    const counts = dry?.deletedChildren;
    if (stat!.numChildren > (counts?.get(path) ?? 0)) return 'it has children';
    counts?.set(parentPath(path), (counts.get(parentPath(path)) ?? 0) + 1);
  }
  if (line.op === 'create' && dry !== null) {
    const parent = parentPath(path);
    if (!dry.existing.has(parent) && (await readLiveZnode(client, parent)) === null)
      return 'its parent does not exist';
    dry.existing.add(parent).add(path);
  }
  if (dry === null) await sendPlannedWrite(client, path, line);
  return null;
}

/** Reads the whole file, so that a truncated plan changes nothing. */
async function parentsOf(
  file: string,
  root: string,
  cluster: ClusterClientHandle,
  access: AccessReview,
): Promise<RestoredParents> {
  const parents = new RestoredParents(cluster);
  const missing = new Set<string>();
  for await (const lines of planLines(fs.createReadStream(file)))
    for (const line of lines) {
      const path = absolutePath(root, line.path);
      if (line.op === 'counter') parents.counters.noteSource(path, line.next);
      if (line.op === 'acl') parents.noteAcl(path, line.acl);
      if (line.op !== 'create') continue;
      const isNew = missing.has(parentPath(path));
      if (!isNew) await cluster.pace.wait(2);
      const now = isNew ? null : await cluster.run((client) => readLiveZnode(client, path));
      parents.counters.noteChild(path, now === null);
      if (line.container === true) parents.counters.noteContainer(path);
      if (now === null) {
        missing.add(path);
        await access.create(path, line.acl);
        parents.noteAcl(path, line.acl);
      } else if (isTemporaryAcl(now.acl ?? [], aclOf(line.acl))) parents.noteUnfinished(path, line.acl);
    }
  return parents;
}

/** New znodes are compared with the ACLs that their parents have after the plan. */
async function accessOf(file: string, root: string, cluster: ClusterClientHandle): Promise<AccessReview> {
  const access = new AccessReview(liveAcls(cluster));
  for await (const lines of planLines(fs.createReadStream(file)))
    for (const line of lines) {
      if (line.op !== 'acl') continue;
      const path = absolutePath(root, line.path);
      await cluster.pace.wait(2);
      const now = await cluster.run((client) => readLiveZnode(client, path));
      if (now !== null && (now.stat === null || checkPlannedWrite(line, now) === 'send'))
        access.setAcl(path, now.acl, line.acl);
    }
  return access;
}

const words = { create: 'create', set: 'set value', acl: 'set ACL', delete: 'delete' } as const;

/** Returns how many changes were not made, including counters that stay behind a new child. */
export async function runApply(file: string, options: ApplyOptions, out: LineOutput): Promise<number> {
  const isDry = options.dryRun === true;
  const head = await planHeadOf(fs.createReadStream(file, { end: 65_535 }));
  if (head === null) throw new StorageError(`${file} is not a plan file.`);
  if (head.certainty !== undefined)
    out.line(`The plan was made from an incomplete history (${head.certainty.reasons.join(', ')}).`);
  const root = options.to ?? head.root;
  const cluster = openClusterClient(options, isDry);
  const dry: DryRun | null = isDry ? { existing: new Set(), deletedChildren: new Map() } : null;
  let done = 0;
  let skipped = 0;
  let broken = 0;
  try {
    const access = await accessOf(file, root, cluster);
    const parents = await parentsOf(file, root, cluster, access);
    access.print(out);
    broken += printParentsPlan(await parents.plan(options.counterLimit), out);
    for await (const lines of planLines(fs.createReadStream(file)))
      for (const one of lines) {
        const planned = plannedOf(one);
        if (planned.op === 'counter') continue;
        const path = absolutePath(root, planned.path);
        const acl = planned.acl && aclView(aclOf(parents.aclFor(path, planned.acl)));
        const line = acl === undefined ? planned : { ...planned, acl };
        await cluster.pace.wait(2);
        const why = await cluster
          .run((client) => apply(client, path, line, dry))
          .catch((error: unknown) => {
            if (isKeeperError(error)) return `the member answered ${error.code}`;
            throw error;
          });
        if (why === null) done += 1;
        else skipped += 1;
        if (why !== null || isDry)
          out.line(`${words[line.op]} ${path}${why === null ? '' : `: not done, ${why}`}`);
      }
    if (!isDry) broken += printParentsResult(await parents.finish(), out);
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    throw new StorageError(
      `${file}${error.line === undefined ? '' : `, line ${error.line}`}: ${error.message}.`,
    );
  } finally {
    cluster.close();
  }
  out.line(`${counted(done, 'change')} ${isDry ? 'possible' : 'made'}, ${skipped} left out`);
  return skipped + broken;
}
