import type { NodeResponse } from '@/lib/api/znodes';
import { Listeners } from '@/lib/base/store';
import { driftOf, type Revision } from '@/lib/data/editing/edit';
import { fromBase64, noBytes } from '@/lib/data/values/bytes';
import { isEncoding, type ValueForm } from '@/lib/data/values/decoded-value';
import type { DraftKey, DraftStore } from '@/lib/queries/draft-store';
import {
  isDirty,
  isDraftError,
  newDraft,
  openRaw,
  storedOf,
  withBytes,
  withContent,
  withLayout,
  type Draft,
} from './draft';
import { openPlainValue, openValue, type OpenValue } from './open-value';
import type { ValueRecord } from './value-record';
import type { ValueViewPreference } from './view-preferences';

/** The content is in Base64. */
type Base = Revision<string | null>;

interface Shown {
  readonly base: Base;
  readonly draft: Draft;
  /** Null while there is nothing to save. */
  readonly record: ValueRecord | null;
}

const baseOf = ({ stat, data }: NodeResponse): Base => ({
  czxid: stat.czxid,
  version: stat.version,
  content: data,
});

/** The value of one znode in the editor. It follows the znode until the user edits it, and from then on the draft in the store. */
export class ValueSession {
  private shown: Shown | null = null;
  private node: NodeResponse | null = null;
  private choice: ValueViewPreference = {};
  /** Decoding is asynchronous. Only the latest request may show its result. */
  private requests = 0;
  private readonly listeners = new Listeners();

  constructor(
    private readonly store: DraftStore,
    private readonly key: DraftKey,
  ) {}

  readonly get = (): Draft | null => this.shown?.draft ?? null;

  readonly subscribe = this.listeners.subscribe;

  /** Shows a plain value without a draft in the first render. Any other waits for `follow`. */
  begin(node: NodeResponse, choice: ValueViewPreference): void {
    if (node.dataOmitted !== null || this.store.read(this.key) !== null) return;
    this.node = node;
    this.choice = choice;
    const base = baseOf(node);
    const { bytes, how, draftOf } = this.opening(base, choice);
    const open = openPlainValue(bytes, how);
    if (open !== null) this.shown = { base, draft: draftOf(open), record: null };
  }

  /** Call it whenever the znode, the preferences or the stored draft change. */
  async follow(node: NodeResponse, choice: ValueViewPreference, record: ValueRecord | null): Promise<void> {
    const { shown } = this;
    this.node = node;
    this.choice = choice;
    const request = (this.requests += 1);
    if (record !== null && record === shown?.record && shown.draft.encoding === node.encoding) return;
    if (record === null && node.dataOmitted !== null) return this.show(null);
    if (record === null && shown?.record === null && this.isUpToDate(shown)) return;
    const base = record?.base ?? baseOf(node);
    const draft = record === null ? await this.open(base, choice) : await this.restore(record);
    if (request === this.requests) this.show({ base, draft, record });
  }

  /** Applies an edit. Returns false if `change` refuses it. */
  readonly update = (change: (draft: Draft) => Draft | null): boolean => {
    const draft = this.shown && change(this.shown.draft);
    if (draft === null) return false;
    this.keep(this.shown!.base, draft);
    return true;
  };

  async replaceWith(bytes: Uint8Array): Promise<void> {
    const { shown } = this;
    if (shown === null) return;
    this.keep(shown.base, withBytes(shown.draft, await openRaw(shown.draft), bytes));
  }

  /** Begins a draft that replaces a masked value. It takes over the content of an earlier draft, but not its base value. */
  async beginReplacement(earlier: ValueRecord | null): Promise<void> {
    const base = { ...(earlier?.base ?? baseOf(this.node!)), content: null };
    const empty = { ...(await this.open(base, {})), started: true, replaces: true };
    if (earlier === null) return this.keep(base, empty);
    const typed = await storedOf(await this.restore(earlier));
    const { text } = earlier.draft;
    this.keep(base, isDraftError(typed) ? { ...empty, text } : await withContent(empty, typed ?? noBytes));
  }

  /** Continues with merged content, on the znode that it was merged with. */
  async rebase(node: NodeResponse, content: Uint8Array | null): Promise<void> {
    const theirs = await this.open(baseOf(node), this.choice);
    this.keep(baseOf(node), await withContent(theirs, content));
  }

  private isUpToDate({ base, draft }: Shown): boolean {
    const { raw = false, form = null } = this.choice;
    const current = baseOf(this.node!);
    const isSameMessage =
      JSON.stringify(draft.protobuf?.hint ?? null) === JSON.stringify(this.node!.protobuf);
    return (
      isSameMessage &&
      draft.encoding === this.node!.encoding &&
      driftOf(base, current) === 'none' &&
      base.content === current.content &&
      draft.raw === raw &&
      draft.chosenForm === form
    );
  }

  private async open(base: Base, choice: ValueViewPreference): Promise<Draft> {
    const { bytes, how, draftOf } = this.opening(base, choice);
    return draftOf(await openValue(bytes, how));
  }

  private opening(base: Base, choice: ValueViewPreference) {
    const { raw = false, form = null, shape = null, asStored = false } = choice;
    const { cluster, path } = this.key;
    const { protobuf: hint, encoding } = this.node!;
    const stored = base.content === null ? null : fromBase64(base.content);
    const how = { raw, form, path, encoding, protobuf: hint && { cluster, hint } };
    const draftOf = (open: OpenValue): Draft =>
      withLayout(newDraft({ path, ...base }, stored, open, { ...how, shape }), !asStored);
    return { bytes: stored ?? noBytes, how, draftOf };
  }

  private async restore(record: ValueRecord): Promise<Draft> {
    const { form: _form, style, ...typed } = record.draft;
    const clean = await this.openAsTyped(record);
    const styled = { ...clean, shape: typed.shape, text: typeof style === 'string' ? style : clean.text };
    return { ...withLayout(styled, style !== false), ...typed, chosenForm: clean.chosenForm };
  }

  /** Opens the base of a draft, so that the draft's text means what it meant when it was typed. */
  private async openAsTyped({ base, draft: { raw, chosenForm, shape, form } }: ValueRecord): Promise<Draft> {
    const openAs = (as: ValueForm | null) =>
      this.open(base, { raw, form: as ?? undefined, shape, asStored: true });
    const now = await openAs(chosenForm);
    if (now.open.form === form) return now;
    if (form !== null && isEncoding(form) && now.open.form !== 'schema') {
      // The declaration has changed. The draft follows it, unless the base is then another text.
      const then = await openAs(form);
      const isText = now.open.form !== null && isEncoding(now.open.form);
      return isText && then.open.text === now.open.text ? now : then;
    }
    // The draft's form may be unavailable now, as when its protobuf message was unassigned.
    // The text can then be copied, but not saved.
    return { ...now, open: { ...now.open, encode: null } };
  }

  private keep(base: Base, draft: Draft): void {
    const { data: _data, ...seen } = this.node!;
    // A replacement stays a secret, even if its mask is removed.
    const znode = draft.replaces === true ? { ...seen, masked: true } : seen;
    const { raw, chosenForm, shape, marked, text, toNull, started, replaces, layout } = draft;
    const style = layout !== null && (layout.stored === draft.baseText || layout.stored);
    const typed = {
      raw,
      chosenForm,
      shape,
      marked,
      text,
      toNull,
      started,
      replaces,
      form: draft.open.form,
      style,
    };
    const record = isDirty(draft) ? { base, draft: typed, znode } : null;
    const hadRecord = this.shown !== null && this.shown.record !== null;
    if (record !== null) this.requests += 1;
    this.show({ base, draft, record });
    if (record !== null) this.store.keep(this.key, record, znode.masked);
    else if (hadRecord) this.store.drop(this.key);
  }

  private show(shown: Shown | null): void {
    this.shown = shown;
    this.listeners.notify();
  }
}
