import { gunzipSync, gzipSync } from 'node:zlib';
import { currentAcl } from '@/components/acl/acl-draft';
import { reviewOf } from '@/components/node/save/value-review';
import { withLayout } from '@/components/node/value/draft';
import type { ValueRecord } from '@/components/node/value/value-record';
import { ValueSession } from '@/components/node/value/value-session';
import { allPermissions } from '@/lib/api/acl-rules';
import type { NodeResponse } from '@/lib/api/znodes';
import type { Current, Edit, Merger } from '@/lib/data/editing/edit';
import { aclMerger, type Acl } from '@/lib/data/editing/merge-acl';
import type { DraftKey, DraftStore } from '@/lib/queries/draft-store';

// Each format stores the same data, a map of names to numbers, so that one reference model checks all editors.
export type Settings = Record<string, number>;

export interface Editor<Content = unknown> {
  follow(node: NodeResponse): Promise<void>;
  shown(): Settings;
  type(settings: Settings): void;
  toggleView(): void;
  review(
    node: NodeResponse | null,
  ): Promise<{ edit: Edit<Content>; current: Current<Content>; merger: Merger<Content> }>;
  rebase(node: NodeResponse, content: Content): Promise<void>;
}

export interface Format<Content = unknown> {
  store(settings: Settings): Partial<NodeResponse>;
  /** Throws unless the content has the stored style. */
  read(content: Content): Settings;
  open(store: DraftStore, key: DraftKey): Editor<Content>;
}

const parse = (text: string): Settings =>
  Object.fromEntries([...text.matchAll(/(k\d+x)\D+(\d+)/g)].map(([, name, value]) => [name, Number(value)]));

function textFormat(
  print: (settings: Settings, indent?: number) => string,
  isPacked = false,
): Format<Uint8Array | null> {
  return {
    store: (settings) => ({
      data: (isPacked ? gzipSync(print(settings)) : Buffer.from(print(settings))).toString('base64'),
    }),
    read(content) {
      const text = String(isPacked ? gunzipSync(content!) : Buffer.from(content!));
      if (text !== print(parse(text))) throw new Error(`The style has changed: ${text}`);
      return parse(text);
    },
    open(store, key) {
      const session = new ValueSession(store, key);
      return {
        follow: (node) => session.follow(node, {}, store.read(key) as ValueRecord | null),
        shown: () => parse(session.get()!.text),
        type: (settings) =>
          session.update((draft) => ({ ...draft, text: print(settings, draft.layout === null ? 0 : 2) })),
        toggleView: () => session.update((draft) => withLayout(draft, draft.layout === null)),
        review: async (node) => (await reviewOf(session.get()!, node))!,
        rebase: (node, content) => session.rebase(node, content),
      };
    },
  };
}

const aclOf = (settings: Settings) =>
  Object.entries(settings).map(([id, bits]) => ({
    scheme: 'sasl',
    id,
    permissions: allPermissions.filter((_, bit) => bits & (1 << bit)),
  }));

const acl: Format<Acl> = {
  store: (settings) => ({ acl: aclOf(settings) }),
  read: (entries) =>
    Object.fromEntries(
      entries.map(({ id, permissions }) => [
        id,
        permissions.reduce((bits, name) => bits | (1 << allPermissions.indexOf(name)), 0),
      ]),
    ),
  open(store, key) {
    let seen: NodeResponse;
    const edit = () => (store.read(key) ?? { base: currentAcl(seen), draft: seen.acl }) as Edit<Acl>;
    return {
      follow: async (node) => void (seen = node),
      shown: () => acl.read(edit().draft),
      type: (settings) =>
        aclMerger.same(edit().base.content, aclOf(settings))
          ? store.drop(key)
          : store.keep(key, { ...edit(), draft: aclOf(settings) }, false),
      toggleView: () => undefined,
      review: async (node) => ({ edit: edit(), current: currentAcl(node), merger: aclMerger }),
      rebase: async (node, draft) => store.keep(key, { base: currentAcl(node), draft }, false),
    };
  },
};

const json = (settings: Settings, indent = 0) =>
  JSON.stringify({ version: 1, config: settings }, null, indent);
const lines = (head: string, line: (name: string, value: number) => string) => (settings: Settings) =>
  head +
  Object.entries(settings)
    .map(([name, value]) => line(name, value))
    .join('');

export const formats = {
  'compact JSON': textFormat(json),
  'compressed JSON': textFormat(json, true),
  'properties with CRLF': textFormat(lines('app=shop\r\n', (name, value) => `${name}=${value}\r\n`)),
  YAML: textFormat(lines('app: shop\nconfig:\n', (name, value) => `  ${name}: ${value}\n`)),
  ACLs: acl,
} as Record<string, unknown> as Record<string, Format>;
