import 'server-only';
import { createReadStream } from 'node:fs';
import { ApiError } from '@/lib/api/errors';
import { defaultTarget } from '@/lib/api/import-target';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { unknownAcl, type AclOrigin } from '@/lib/data/acls/new-acls';
import { lackOf } from '@/lib/data/values/encode-text';
import type { EncodingAt } from '@/lib/data/values/encodings';
import { aclView } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { absolutePath, isDescendant, pathSuffix } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { encodingsOf } from '@/lib/services/core/clusters/encodings';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath } from '@/lib/services/core/clusters/views';
import { aclHash, partsOf, type ImageParts } from '@/lib/services/core/journal/image';
import { relationOf } from '@/lib/data/backup/same-tree';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { ImportNode } from '@/lib/data/imports/imported';
import { backupGate } from '../../backups/secrets';
import { withStaged, type ImportFile, type StagedImport } from '../../transfer/stage';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { AccessCheck } from '../checks/access-check';
import type { ParentStates } from '../checks/parent-states';
import { ImportAncestors, type Ancestor, type TargetNode } from './import-ancestors';
import { pruneTrees } from './import-deletes';
import { ImportQuotas } from './import-quotas';
import { bytesToWrite, isNonAsciiText, replacesUndecoded } from './import-text';
import type { ItemArgs } from '../items/item';
import type { PlanBuilder } from '../planning/plan';
import { backupTimeOf, fileHead, uploadedFile } from '../../transfer/uploads';
import { isPlanFile, planSaved } from './plan-file';
import { stagedRelatives } from './plan-relatives';
import type { Planner } from '../planning/planner';
import { isSystem, requireNotSystem } from '../planning/request-checks';

/** Plans an import by comparing the file with the current znodes: new, changed, unchanged and, on request, deleted. */

type ImportRequest = JobRequestOf<'import'>;

interface ImportPlan extends Omit<ImportRequest, 'file'> {
  readonly file: ImportFile;
  readonly origin: AclOrigin;
  /** A backup has an ACL for each znode, unless it could not be read. */
  readonly isBackup: boolean;
  /** Set if one of the console's backups is restored: where it was saved from, and its masks. */
  readonly savedFrom?: { readonly path: string; readonly gate: ValueGate } | undefined;
}

async function planImport(cluster: ClusterSettings, options: ImportPlan, plan: PlanBuilder): Promise<void> {
  const work = async (staged: StagedImport): Promise<void> => {
    const { staging, left, deletes, lacksAcls, missing, encoding } = staged;
    const { path } = options;
    const relatives = lacksAcls ? undefined : () => stagedRelatives(staging, cluster, path, plan);
    plan.access = new AccessCheck({ ...options, relatives });
    for (const one of left) plan.skip(absolutePath(path, one.path), one.why);
    for (const one of staging.unread()) plan.skip(absolutePath(path, one), 'unread');
    plan.facts.lacksAcls = lacksAcls;
    if (encoding !== undefined) plan.facts.fileEncoding = encoding;
    plan.facts.missing = [...missing];
    plan.facts.expected = staging.count;
    const { parents } = await plan.checksOf(cluster.id);
    await new ImportComparison(cluster, options, parents, plan).add(staging.pages());
    const roots = deletes.map((one) => absolutePath(path, one));
    // If the file was not read to the end, it is not known which znodes it lacks.
    if (plan.cancelled()) return;
    const pruned = { cluster, target: path, staging };
    if (roots.length > 0) await pruneTrees({ ...pruned, roots, isExplicit: true }, plan);
    if (options.prune === true) await pruneTrees({ ...pruned, roots: [path], isExplicit: false }, plan);
  };
  await withStaged(options.file, options, work, plan.cancelled);
}

class ImportComparison {
  private readonly ancestors: ImportAncestors;
  private readonly quotas: ImportQuotas;
  private readonly gate: ValueGate;
  private readonly encodingAt: EncodingAt;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly options: ImportPlan,
    private readonly existing: ParentStates,
    private readonly plan: PlanBuilder,
  ) {
    this.ancestors = new ImportAncestors(options.path, (znode, counter) => this.noteEnd(znode, counter));
    this.quotas = new ImportQuotas(cluster, options.overwrite, plan);
    this.gate = new ValueGate(cluster, { reveals: 'all' });
    this.encodingAt = encodingsOf(cluster);
  }

  async add(pages: Iterable<readonly ImportNode[]>): Promise<void> {
    const { plan, ancestors } = this;
    const slice = new TimeSlice();
    for (const page of pages) {
      if (plan.cancelled()) return;
      const wanted = page
        .filter((node) => !this.isSystem(node))
        .flatMap((node) => ancestors.withImplied(node));
      const found = await this.read(wanted);
      for (const node of wanted) {
        await slice.yieldIfDue();
        const parent = ancestors.enter(node.path);
        const now = found.get(node.path) ?? null;
        if (now !== null) this.existing.noteExisting(node.path, now);
        if (node.quota !== undefined && this.options.quotas !== false)
          await this.quotas.add(node.path, node.quota);
        const canBeParent = await this.compare(node, now, parent);
        if (!canBeParent) plan.parents.counters.noteOmitted(node.path);
        ancestors.push(node, { canBeParent, isNew: now === null });
      }
      plan.facts.read += page.length;
    }
    ancestors.end();
  }

  private noteEnd({ path, isNew, canBeParent }: Ancestor & { readonly path: string }, counter: number): void {
    const { parents, facts } = this.plan;
    // A parent that stays takes over the counter only with numbered children, or when a backup is restored.
    const isNumbered = (parents.counters.get(path)?.afterNumbers ?? 0) > 0;
    if (canBeParent && path !== '/' && (isNew || isNumbered || facts.restoredTo !== undefined))
      parents.noteCounter(this.cluster.id, path, counter);
    this.plan.closeParent(this.cluster.id, path);
  }

  /** ZooKeeper's system znodes are never changed. A znode with the same name deeper in the tree is an ordinary one. */
  private isSystem(node: ImportNode): boolean {
    const path = absolutePath(this.options.path, node.path);
    const isSystem = clusterSession(this.cluster).use().isSystem(path);
    if (isSystem) this.plan.skip(path, 'system');
    return isSystem;
  }

  /** Reads the current znodes. Skips paths below a znode that does not exist. */
  private async read(wanted: readonly TargetNode[]): Promise<ReadonlyMap<string, ImageParts | null>> {
    const { cluster, plan } = this;
    const missing = this.ancestors.missing;
    const toRead = wanted.filter(({ path }) => missing === null || !isDescendant(path, missing));
    if (toRead.length === 0) return new Map();
    const paths = toRead.map(({ path }) => path);
    const found = await readZnodes(await plan.treeOf(cluster), paths, { acl: true, data: true, kinds: true });
    return new Map(found.flatMap((node) => (node === null ? [] : [[node.path, partsOf(node)]])));
  }

  /** Plans one znode, and returns whether it can have children afterwards. */
  private async compare(node: TargetNode, now: ImageParts | null, parent: Ancestor | null): Promise<boolean> {
    const { plan } = this;
    const { path } = node;
    if (node.isNot !== undefined) plan.skip(path, node.isNot);
    else if (now === null) return this.create(node, parent);
    else if (now.stat !== null && isEphemeral(now.stat.ephemeralOwner)) {
      // Only its session should write an ephemeral.
      if (!node.implied) plan.skip(path, 'ephemeral');
      return false;
    } else if (!node.implied) {
      // Importing a backup again repairs a counter that an abandoned job left behind.
      const args = node.kind === undefined ? {} : { kind: node.kind };
      if (node.cversion !== undefined)
        plan.parents.noteCreate({ cluster: this.cluster.id, op: 'create', path, args }, null);
      await this.change(node, now);
    }
    return now !== null;
  }

  private async create(node: TargetNode, parent: Ancestor | null): Promise<boolean> {
    const { cluster, plan } = this;
    const { path } = node;
    if (parent !== null && !parent.canBeParent) {
      plan.skip(path, 'noParent');
      return false;
    }
    const data = this.bytesOf(node);
    if (data === undefined) return false;
    const acl = node.acl ?? (this.options.isBackup && !node.implied ? unknownAcl : undefined);
    const args = { acl, kind: node.kind, ...(await this.sourceOf(path, data)) };
    if ((await plan.addFound({ cluster: cluster.id, op: 'create', path, args, data })) === null) return false;
    this.noteWritten(node, data);
    return true;
  }

  /** Skips the znode and returns undefined if its encoding lacks a character. */
  private bytesOf(node: TargetNode): Buffer | null | undefined {
    const encoding = this.encodingAt(node.path);
    const data = bytesToWrite(node, encoding);
    if (data !== undefined) return data;
    this.plan.skip(node.path, 'encoding', lackOf(String(node.data), encoding));
    return undefined;
  }

  private noteWritten(node: TargetNode, data: Buffer | null): void {
    const { facts } = this.plan;
    facts.bytes += data?.byteLength ?? 0;
    const isConverted = (facts.fileEncoding ?? 'utf-8') !== 'utf-8' && isNonAsciiText(node);
    if (isConverted && this.encodingAt(node.path) === 'utf-8')
      facts.convertedToUtf8 = (facts.convertedToUtf8 ?? 0) + 1;
  }

  private async sourceOf(target: string, data: Buffer | null): Promise<Pick<ItemArgs, 'syncedFrom'>> {
    const { savedFrom, path: root } = this.options;
    if (savedFrom === undefined || !data?.length) return {};
    const path = absolutePath(savedFrom.path, pathSuffix(root, target));
    const isMasked = await savedFrom.gate.isMasked(path);
    if (path === target && !isMasked) return {};
    return { syncedFrom: { cluster: this.cluster.id, path, ...(isMasked && { isMasked }) } };
  }

  private async change(node: TargetNode, now: ImageParts): Promise<void> {
    const { path, acl } = node;
    const data = this.bytesOf(node);
    if (data === undefined) return;
    const { plan } = this;
    const { overwrite } = this.options;
    const cluster = this.cluster.id;
    const hasOtherAcl = acl !== null && (now.acl === null || aclHash(aclView(now.acl)) !== aclHash(acl));
    const setsAcl = hasOtherAcl && plan.access.newAcls.includesAcls;
    if (hasOtherAcl && !setsAcl) plan.noteKeptAcl(path);
    // With Admin, the console can repair an ACL that keeps it from reading the value.
    if (now.stat === null || (now.data === 'noAuth' && !(setsAcl && overwrite)))
      return plan.skip(path, 'unreadable');
    const czxid = formatZxid(now.stat.czxid);
    if (now.data === 'noAuth') {
      if (now.stat.dataLength > 0 || data?.byteLength) plan.skip(path, 'valueUnreadable');
    } else {
      // Reporting a masked value as unchanged would confirm a guess.
      const isHidden = now.stat.dataLength > 0 && (await this.gate.refusal(path)) === 'masked';
      const isSame =
        !isHidden && (now.data === null || data === null ? now.data === data : data.equals(now.data));
      if (isSame && !setsAcl) plan.facts.unchanged += 1;
      else if (!overwrite) return plan.skip(path, isHidden ? 'notCompared' : 'differs');
      if (!isSame) {
        if (await replacesUndecoded(node, now.data, this.encodingAt(path)))
          return plan.skip(path, 'otherEncoding');
        const args = { version: now.stat.version, czxid, ...(await this.sourceOf(path, data)) };
        await plan.addFound({ cluster, op: 'set', path, args, data, oldData: now.data }, now);
        this.noteWritten(node, data);
      }
    }
    const args = { version: now.stat.aversion, czxid, acl: acl ?? undefined };
    if (setsAcl) await plan.addFound({ cluster, op: 'acl', path, args }, now);
  }
}

function fileOf(cluster: ClusterSettings, { file, upload }: ImportRequest): ImportFile {
  if ((file === undefined) === (upload === undefined))
    throw new ApiError('BAD_REQUEST', 'An import takes either a file or the id of an upload.');
  return upload === undefined ? Buffer.from(file ?? '', 'base64') : uploadedFile(cluster, upload);
}

async function checkSubtree(file: ImportFile, subtree = '/'): Promise<void> {
  requirePath(subtree);
  if (subtree !== '/' && (await isPlanFile(file)))
    throw new ApiError(
      'BAD_REQUEST',
      'A plan file runs as a whole. Omit subtree, or remove lines from the file.',
    );
}

export const importPlanner: Planner<ImportRequest> = {
  // A file that is imported above its own path would overwrite that ancestor, and spill its children into it.
  async target(cluster, request) {
    if (request.subtree !== undefined || request.asItIs === true) return { path: request.path };
    const { root } = await fileHead(fileOf(cluster, request), request.encoding);
    return { path: defaultTarget(request.path, root) };
  },
  // The content of the file is only known later, and is checked by `requireItems`.
  needs: ({ id }, { path, prune }) => [
    { cluster: id, paths: [path], permissions: prune ? ['jobs', 'edit', 'delete'] : ['jobs', 'edit'] },
  ],
  async check(cluster, request) {
    if (
      request.asItIs === true &&
      request.upload !== undefined &&
      backupTimeOf(cluster, request.upload) !== null
    )
      throw new ApiError('BAD_REQUEST', 'A backup cannot be stored as the value of one znode. Omit asItIs.');
    requirePath(request.path);
    if (isSystem(cluster, request.path)) requireNotSystem(cluster, request.path);
    const file = fileOf(cluster, request);
    await checkSubtree(file, request.subtree);
    // An upload may be large, so it is only validated during planning.
    if (typeof file !== 'string' && !(await isPlanFile(file)))
      await withStaged(file, request, async () => undefined);
  },
  facts(cluster, { upload }) {
    const restoredTo = upload === undefined ? null : backupTimeOf(cluster, upload);
    return restoredTo === null ? {} : { restoredTo };
  },
  roots: ({ path }) => [path],
  async plan(cluster, request, plan) {
    const file = fileOf(cluster, request);
    const head = await fileHead(file, request.encoding);
    const hasOwnId = head.cluster === cluster.id;
    const isOwnPath = head.root !== null && absolutePath(head.root, request.subtree ?? '/') === request.path;
    if (head.plan === null) {
      const backup = request.asItIs === true ? null : head.backup;
      let isRestore = backup !== null && isOwnPath;
      if (isRestore && plan.facts.restoredTo === undefined) {
        // Two consoles often have the same id for different ensembles, so the znodes count for more.
        const relation = await relationOf(backup!, head.first, await plan.treeOf(cluster), cluster.members);
        const isOther = relation === 'other' || (relation === 'sameData' && backup!.members !== undefined);
        isRestore = relation === 'same' || (hasOwnId && !isOther);
      }
      const origin = isRestore ? 'backup' : 'elsewhere';
      const isOwnBackup = plan.facts.restoredTo !== undefined && typeof file === 'string';
      const savedFrom = isOwnBackup
        ? {
            path: absolutePath(head.root ?? '/', request.subtree ?? '/'),
            gate: backupGate(cluster, async () => createReadStream(/*turbopackIgnore: true*/ file)),
          }
        : undefined;
      return planImport(cluster, { ...request, file, origin, isBackup: backup !== null, savedFrom }, plan);
    }
    // A plan has the ACLs that were reviewed for its target. zkData's plans name no cluster of the console.
    const isForHere = isOwnPath && (hasOwnId || !knownClusters().some(({ id }) => id === head.cluster));
    plan.access = new AccessCheck({ ...request, origin: isForHere ? 'explicit' : 'elsewhere' });
    return planSaved(cluster, { file, path: request.path }, plan);
  },
};
