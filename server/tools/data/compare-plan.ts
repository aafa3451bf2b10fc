import fs from 'node:fs';
import { OutputFile } from '@/lib/command/output-file';
import type { AclOptions } from '@/lib/api/job-requests';
import type { MisreadField } from '@/lib/api/text-writing';
import { formatConnectionString, parseConnectionString } from '@/lib/base/connection-string';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { unknownAcl } from '@/lib/data/acls/new-acls';
import { Relatives } from '@/lib/data/acls/relatives';
import { readAnchors } from '@/lib/data/backup/anchors';
import type { ContentDifference } from '@/lib/data/compare/contents';
import { planZnodeSync } from '@/lib/data/compare/plan';
import {
  counterLineText,
  planEndLine,
  planHeadLine,
  planLineText,
  type PlannedLine,
} from '@/lib/data/compare/plan-file';
import type { CompareRules } from '@/lib/data/compare/rules';
import type { Pair } from '@/lib/data/compare/store/sorted-side';
import { copiedCounters, ParentCounters, wantedStep, withKeptCounter } from '@/lib/data/subtree/counter-plan';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import { absolutePath, parentPath, pathDepth } from '@/lib/protocol/path';
import { StorageError } from '@/server/storage/errors';
import { AccessReview, liveAcls } from './access-review';
import { openClusterClient, paceDefault, type ClusterClientHandle, type Credential } from './cluster-client';
import type { SideContent } from './compare-contents';
import { LiveNewAcls } from './live-new-acls';
import type { LineOutput } from '@/lib/command/output';
import { encodingName } from '@/lib/base/encodings';
import { counted } from './progress';

/** `zkData compare --plan` writes the changes that sync the right side with the left. `zkData apply` runs them later. */

export interface PlanOptions extends Pick<AclOptions, 'newAcl'> {
  readonly isNewOnly: boolean;
  readonly includeAcls: boolean;
  readonly rules: CompareRules;
  readonly auth: readonly Credential[];
  readonly warn: (sentence: string) => void;
}

function misreadWarning(path: string, { typed, reads, type, dotenv }: MisreadField): string {
  const shown = (text: string | null): string => (text === null ? 'no valid value' : JSON.stringify(text));
  if (dotenv !== undefined)
    return `${path}: for ${shown(typed)}, Java reads ${shown(reads)} and dotenv reads ${shown(dotenv)}. Choose with --key-value-format.`;
  const read = type === 'text' ? shown(reads) : type === 'null' ? type : `the ${type} ${reads}`;
  return `${path}: for ${shown(typed)}, the application reads ${read}. To write it as text, use --escapes always.`;
}

const reasons = {
  unreadable: 'it could not be read',
  ephemeral: 'it belongs to a session',
  kind: 'its kind or TTL cannot be changed',
  onPurpose: 'its ignored fields cannot be kept exactly',
  ignoredFields: 'it would get the ignored fields of the first side',
  unparsed: 'its value may have an ignored field, and cannot be parsed',
  substitution: 'a substitution cannot be applied to its value exactly',
  undecodable: 'its value may contain the text of a rule, but cannot be decoded; see --value-encoding',
  encoding: 'the encoding of its value lacks a character of the new text',
  otherEncoding:
    'one of its values is text, and the other is not valid in that encoding; see --value-encoding',
  packedText: 'its value is packed, so it cannot be converted to another encoding',
} as const;

const depthOf = ({ path }: PlannedLine): number => pathDepth(path);

/** Returns the members and the root of a side, or null if it is not a running cluster. */
function liveSideOf(given: string): { readonly server: string; readonly root: string } | null {
  const connection = fs.existsSync(given) ? null : parseConnectionString(given);
  if (connection === null || typeof connection === 'string') return null;
  return { server: formatConnectionString({ ...connection, chroot: '' }), root: connection.chroot || '/' };
}

export class ComparePlan {
  readonly file: OutputFile;
  private readonly lines: PlannedLine[] = [];
  private readonly notes: string[] = [];
  /** The number of children of each znode on the right side. */
  private readonly children = new Map<string, number>();
  private readonly relatives = new Relatives('sorted');
  private readonly counters = new ParentCounters();
  private readonly changedAcls: Parameters<AccessReview['setAcl']>[] = [];
  private readonly server: string;
  private readonly root: string;
  private isLeftLive = false;
  private keptAcls = 0;

  constructor(
    file: string,
    private readonly sides: readonly [left: string, right: string],
    private readonly options: PlanOptions,
  ) {
    const target = liveSideOf(sides[1]);
    if (target === null)
      throw new StorageError('--plan needs a running cluster as the second side, such as host:port/path.');
    this.file = new OutputFile(file, { mode: 0o600, ifExists: 'name another file', isText: true });
    this.server = target.server;
    this.root = target.root;
  }

  /** Call this for each path of either side, also if it is not compared. */
  notePair({ path, left, right }: Pair): void {
    if (right !== null && path !== '/')
      this.children.set(parentPath(path), (this.children.get(parentPath(path)) ?? 0) + 1);
    if (left === null) return;
    this.isLeftLive ||= Boolean(left.versions);
    if (right !== null) return this.relatives.addShared(absolutePath(this.root, path), left.acl, right.acl);
    this.relatives.addNew(absolutePath(this.root, path));
    if (path !== '/') this.counters.noteSourceChild(path, left.kind === 'ephemeral');
  }

  add({ path, is, in: parts }: ContentDifference, left: SideContent | null, right: SideContent | null): void {
    const { isNewOnly, includeAcls, rules } = this.options;
    if (isNewOnly && is !== 'left') return;
    const { versions } = right ?? {};
    const current = right === null || versions === undefined ? null : { ...right, versions };
    const synced = parts.filter((part) => part !== 'acl' || includeAcls);
    this.keptAcls += parts.length - synced.length;
    const { lines, stays, lack, substitutions = [], misread } = planZnodeSync(left, current, synced, rules);
    const why = lack ? `${encodingName(lack.encoding)} has no ${lack.character}` : stays && reasons[stays];
    if (why !== null)
      this.warn(`${path} is ${lines.length === 0 ? 'not' : 'only partly'} in the plan: ${why}.`);
    if (misread !== undefined) this.warn(misreadWarning(path, misread));
    this.lines.push(...lines);
    for (const { op, acl } of lines)
      if (op === 'acl') this.changedAcls.push([absolutePath(this.root, path), right!.acl, acl!]);
    const counts = new Map<string, number>();
    for (const { from, to } of substitutions)
      counts.set(`${from} -> ${to}`, (counts.get(`${from} -> ${to}`) ?? 0) + 1);
    for (const [words, count] of counts)
      this.notes.push(`${path}: ${counted(count, 'substitution')} ${words}`);
  }

  async write(out: LineOutput): Promise<void> {
    const { root, server } = this;
    using cluster = this.connect(server);
    const access = new AccessReview(liveAcls(cluster));
    for (const change of this.changedAcls) access.setAcl(...change);
    const acls = new LiveNewAcls(access, 'elsewhere', this.options, () => this.relatives);
    const of = (ops: readonly PlannedLine['op'][]) => this.lines.filter(({ op }) => ops.includes(op));
    // Parents are created before their children, and deleted after them.
    const creates = await this.creatable(
      of(['create']).sort((one, other) => depthOf(one) - depthOf(other)),
      acls,
      access,
    );
    acls.requireDecided();
    const ordered = [
      ...creates,
      ...of(['set', 'acl']),
      ...this.deletable(of(['delete']).sort((one, other) => depthOf(other) - depthOf(one))),
    ];
    const [anchor] = await readAnchors(cluster.tree, root);
    const text = [
      planHeadLine({ cluster: server, root, at: new Date().toISOString(), anchor }),
      ...ordered.map(planLineText),
      ...(await this.counterLines(creates)),
      planEndLine,
    ];
    await this.file.write([text.join('')]);
    for (const note of this.notes) out.line(note);
    access.print(out);
    acls.print(out);
    if (this.keptAcls > 0) out.line(`The ACLs of ${counted(this.keptAcls, 'znode')} differ, and are kept.`);
    out.line(`${this.file.name}: ${counted(ordered.length, 'change')} of ${root}`);
  }

  private warn(sentence: string): void {
    this.options.warn(sentence);
  }

  private connect(server: string): ClusterClientHandle {
    return openClusterClient({ server, auth: this.options.auth, pace: paceDefault }, true);
  }

  /** `creates` must list parents first. Gives each its ACL, and drops those that cannot have a parent. */
  private async creatable(
    creates: readonly PlannedLine[],
    acls: LiveNewAcls,
    access: AccessReview,
  ): Promise<PlannedLine[]> {
    const planned = new Map<string, PlannedLine>();
    for (const line of creates) {
      const path = absolutePath(this.root, line.path);
      if (line.path === '/') await acls.missingParentsOf(path);
      else if (!planned.has(parentPath(line.path)) && !(await access.exists(parentPath(path)))) {
        this.warn(`${line.path} is not in the plan: its parent is not created.`);
        continue;
      }
      // Only a file can have znodes without ACLs. A running cluster hides them.
      const acl = await acls.create(path, line.acl ?? (this.isLeftLive ? unknownAcl : null));
      if (acl !== null) planned.set(line.path, { ...line, acl });
      else this.warn(`${line.path} is not in the plan: its ACL is not known in full (--auth, --new-acl).`);
    }
    return [...planned.values()];
  }

  /** A comparison stores no sequence counters, so they are read from the left side if that is running. */
  private async counterLines(creates: readonly PlannedLine[]): Promise<string[]> {
    if (!this.isLeftLive || creates.length === 0) return [];
    const { counters } = this;
    const created = new Set(creates.map(({ path }) => path));
    using cluster = this.connect(this.sides[0]);
    for (const path of created) counters.noteChild(path, true);
    const paths = [...created.union(new Set(counters.behind().map(({ path }) => path)))];
    for (const [index, stat] of (await readZnodeStats(cluster.tree, paths)).entries())
      if (stat !== null && stat !== 'hidden') counters.noteSource(paths[index]!, nextSequence(stat));
    return counters.behind().flatMap((parent) => {
      const { path, source } = parent;
      if (source === null) return [];
      // Names that the counter has not reached end in ids or times. Only the counter shows that to `zkData apply`.
      if (source < Math.max(parent.afterNumbers, parent.afterTimestamps))
        return counterLineText(path, source);
      const step = created.has(path) ? wantedStep(withKeptCounter(parent, copiedCounters), 0) : null;
      return step === null ? [] : counterLineText(path, step.next);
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
}
