import 'server-only';
import { patternOf } from '@/lib/api/change-groups';
import type { ChangeRow, ChangesResponse, NodeImage } from '@/lib/api/changes';
import { minuteMs, secondMs } from '@/lib/base/duration';
import { changeText } from '@/lib/base/marked-change';
import { hideSecrets, hideSecretsInData } from '@/lib/base/secrets/hide';
import { pathShows } from '@/lib/api/shown-path';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { firstIdAt, timeOfId } from '@/lib/data/history/change-ids';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { changes as english } from '@/lib/i18n/en/changes';
import { changes as chinese } from '@/lib/i18n/zh-CN/changes';
import { instanceOfValue } from '@/lib/lenses/value-instance';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { smallEntriesOf, soleChangeOf } from '@/lib/services/core/journal/change-facts';
import { imageOf } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import type { KnownAcl } from '@/lib/services/core/redaction/hidden-images';
import { laterAcls } from '@/lib/services/core/redaction/recorded-acls';
import { valueFormatsOf, type ValueFormats } from '@/lib/services/tree/browse/value-formats';
import { clientOf } from '../recorder/session-clients';
import { imageValueOf, valueTexts, type PreviewOptions } from './decoded-values';
import { previewOf } from './previews';

/** Finds text in what the rows of changes show. It compares only what the caller may see. */

/** Returns the names of a session's client as one text. */
export type ClientNames = (session: string) => string;

type Images = readonly [before: NodeImage | null, after: NodeImage | null];

/** A journal entry gets its outcome, and a recorded write is merged, shortly after it first appears. */
const settleMs = 10 * secondMs;
/** A recorder that is further behind counts as stopped. */
const lagMaxMs = 5 * minuteMs;
const hexBytes = /^[\da-f]{2}( [\da-f]{2})+$/;
/** A preview adds these to the words of a value: `hosts[0].port: 1 → 2`, `…`, and `null` for no data. */
const separators = /\[\d+\]|\bnull\b|[^\p{L}\p{N}]+/u;

export class ChangeSearch {
  private readonly gate: ValueGate;
  private readonly words: readonly string[];
  private readonly bytes: Buffer | null;
  private readonly sessions = new Map<string, boolean>();
  private readonly acls = new Map<string, readonly KnownAcl[]>();
  private formats: ValueFormats | undefined;
  /** It is read before the search, so that a search from there on misses nothing. */
  private readonly position: number;

  private constructor(
    private readonly cluster: ClusterSettings,
    private readonly wanted: string,
    private readonly namesOf: ClientNames,
    /** Set if the result leaves the console. A match must then not reveal the characters of a secret. */
    private readonly hidesSecrets: boolean,
  ) {
    this.gate = new ValueGate(cluster);
    this.words = wanted.split(separators).filter((word) => word !== '');
    this.bytes = hexBytes.test(wanted) ? Buffer.from(wanted.replaceAll(' ', ''), 'hex') : null;
    const now = clock.now();
    const recorded = Math.max(recordedHistoryOf(cluster).newestId, firstIdAt(now - lagMaxMs));
    this.position = Math.min(recorded, firstIdAt(now - settleMs));
  }

  /** Returns null if there is nothing to search for. */
  static of(
    cluster: ClusterSettings,
    text: string | undefined,
    namesOf: ClientNames,
    { hidesSecrets = false }: PreviewOptions = {},
  ): ChangeSearch | null {
    const wanted = text?.trim().toLowerCase() ?? '';
    return wanted === '' ? null : new ChangeSearch(cluster, wanted, namesOf, hidesSecrets);
  }

  /** `next` is the cursor of the page that was searched. */
  progress(next: number | null): ChangesResponse['search'] {
    return { position: this.position, reached: next === null ? null : timeOfId(next) };
  }

  /** Searches all but the values. Takes a row as the caller may see it. */
  isInRow(row: ChangeRow): boolean {
    return this.isInFields(row) && (!this.hidesSecrets || this.isInFields(hideSecretsInData(row)));
  }

  private isInFields({
    path,
    copy,
    name,
    address,
    reason,
    client,
    session,
    zxid,
    recorded,
  }: ChangeRow): boolean {
    const paths = copy === null ? [path] : [path, copy.from.path, copy.to];
    if (paths.some((one) => pathShows(one, this.wanted))) return true;
    const pattern = this.wanted.includes('*') ? patternOf(path) : null;
    // Short words are in many ids by chance.
    const id = this.wanted.startsWith('0x') ? zxid : null;
    if (this.isIn([pattern, name, address, reason, client, session, id, recorded?.user])) return true;
    // The console's own rows name a user instead of a client.
    if (!recorded || recorded.own === true)
      return name === null && this.isIn([english.author.console, chinese.author.console]);
    if (typeof session !== 'string') return false;
    return this.sessions.getOrInsertComputed(session, () => this.isIn([this.namesOf(session)]));
  }

  async findsRecorded(row: ChangeRow, change: ReadChange): Promise<boolean> {
    if (this.isInRow(row)) return true;
    const { path } = row;
    if (row.kind !== 'acl' && (await this.gate.hides(path))) return false;
    const { before, after } = change.images();
    const images = [before ? imageOf(before) : null, after ? imageOf(after) : null] as const;
    // Later ACLs need a search of the history, so they are read only for a match.
    if (!(await this.isInImages(row, images, []))) return false;
    const acls = this.acls.get(path) ?? (await laterAcls(this.cluster, path));
    this.acls.set(path, acls);
    return this.isInImages(row, images, acls);
  }

  async findsOwn(row: ChangeRow): Promise<boolean> {
    if (this.isInRow(row)) return true;
    const { id } = this.cluster;
    const item = soleChangeOf(row);
    const shown = item === null ? row : visibleChange(id, item);
    const entry = shown?.items === null ? journal().get(id, shown.id) : null;
    return entry !== null && this.isInImages(shown!, [entry.before, entry.after], null);
  }

  /**
   * Leaves out the entries of jobs that cannot match, much faster than `findsOwn`. It ignores what the caller may see, so
   * `findsOwn` must decide on the rest.
   */
  async candidatesAmong(rows: readonly ChangeRow[]): Promise<ChangeRow[]> {
    if (this.bytes !== null || rows.length === 0) return [...rows];
    const formats = (this.formats ??= await valueFormatsOf(this.cluster));
    const entries = smallEntriesOf(rows.map(({ id }) => id));
    const clients = new Map<string, string | null>();
    const mayMatch = async (row: ChangeRow): Promise<boolean> => {
      const entry = entries.get(row.id);
      if (entry === undefined || row.kind === 'acl') return true;
      const { session, zxid, before, after } = entry;
      const id = session ?? '';
      if (!clients.has(id)) clients.set(id, clientOf(this.cluster.id, id)?.address ?? null);
      const client = clients.get(id);
      if (this.isInRow({ ...row, session, zxid, client })) return true;
      return this.hasWords(await valueTexts(formats, row.path, [{ data: before }, { data: after }]));
    };
    const candidates: ChangeRow[] = [];
    const slice = new TimeSlice();
    for (const row of rows) {
      if (await mayMatch(row)) candidates.push(row);
      await slice.yieldIfDue();
    }
    return candidates;
  }

  private hasWords(texts: readonly string[]): boolean {
    const whole = texts.join('\n').toLowerCase();
    return this.words.every((word) => whole.includes(word));
  }

  private isIn(texts: readonly (string | null | undefined)[]): boolean {
    return texts.some((text) => text?.toLowerCase().includes(this.wanted));
  }

  /** `acls` is null for the console's own changes, whose values it has read as a client. */
  private async isInImages(
    row: ChangeRow,
    images: Images,
    acls: readonly KnownAcl[] | null,
  ): Promise<boolean> {
    const { cluster, gate, bytes } = this;
    const { kind, path } = row;
    const origin = acls === null ? { isRecorded: false } : { isRecorded: true, acls };
    const shown = [
      await gate.image(path, images[0], origin),
      await gate.image(path, images[1], origin),
    ] as const;
    const { hidesSecrets } = this;
    const texts = await valueTexts((this.formats ??= await valueFormatsOf(cluster)), path, shown, {
      hidesSecrets,
    });
    if (hidesSecrets) return this.isIn(texts) && this.isIn(texts.map((text) => hideSecrets(text, path)));
    if (this.isIn(texts)) return true;
    if (bytes !== null && shown.some((image) => imageValueOf(image)?.includes(bytes))) return true;
    // The other texts of a row are costly to make, and consist of the words of its values.
    if (kind !== 'acl' && !this.hasWords(texts)) return false;
    const addresses = texts.flatMap(
      (text) => instanceOfValue(fromChroot(cluster, path), text)?.address ?? [],
    );
    if (this.isIn(addresses.map((address) => `${nodeName(parentPath(path))} ${address}`))) return true;
    // A summary without an arrow or a field's name is a part of one value.
    if (kind !== 'acl' && (kind !== 'set' || !/[\p{L}→…]/u.test(this.wanted))) return false;
    const preview = await previewOf(cluster, row, ...shown);
    if (preview === null) return false;
    const identities = preview.acl?.changes.map(({ scheme, id }) => `${scheme}:${id}`) ?? [];
    const plain = changeText({ ...preview, unchanged: undefined });
    return this.isIn([plain, changeText(preview).replaceAll(/[[\]]/g, ''), ...identities]);
  }
}
