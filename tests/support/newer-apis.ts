// The JavaScript and DOM APIs that at least one supported browser lacks ("browserslist" in package.json), according to
// MDN's compatibility data. The linter rejects these names in browser code (lint-browsers.ts).
import { readFileSync } from 'node:fs';
import type { BrowserName, Identifier, SupportStatement } from '@mdn/browser-compat-data';
import data from '@mdn/browser-compat-data' with { type: 'json' };

const packageFile = new URL('../../package.json', import.meta.url);
const { browserslist } = JSON.parse(readFileSync(packageFile, 'utf8')) as { browserslist: string[] };

/** The oldest supported version of each browser, under MDN's name for it. */
const supportedBrowsers = browserslist.map((entry) => {
  const [browser, version] = entry.split(' ');
  return { browser: browser as BrowserName, oldest: Number(version) };
});

/** The version ranges that support an API under its standard name and without a flag, as `[first, first without]`. */
function spans(statements: SupportStatement | undefined): [number, number][] {
  return [statements ?? []].flat().flatMap((statement): [number, number][] => {
    const { version_added: added, version_removed: removed } = statement;
    const hidden = statement.flags ?? statement.prefix ?? statement.alternative_name;
    if (hidden !== undefined || typeof added !== 'string' || added === 'preview') return [];
    const number = (version: string): number => Number(version.replace('≤', ''));
    return [[number(added), typeof removed === 'string' ? number(removed) : Infinity]];
  });
}

/**
 * The minimum versions that the browsers without the API would need, such as `Firefox 124`. Empty if all supported
 * versions have it.
 */
function neededFor({ __compat: compat }: Identifier): string[] {
  if (compat === undefined) return [];
  return supportedBrowsers.flatMap(({ browser, oldest }) => {
    const all = spans(compat.support[browser]);
    const lasting = all.find(([, until]) => until === Infinity);
    if (lasting !== undefined && all.some(([from, until]) => from <= oldest && oldest < until)) return [];
    const { name } = data.browsers[browser];
    return [lasting === undefined ? `no version of ${name} has it` : `${name} ${lasting[0]}`];
  });
}

export interface Api {
  /** Null for a global. Otherwise `name` is a member of the owner itself or of its instances. */
  readonly owner: string | null;
  readonly name: string;
  readonly needs: readonly string[];
}

const partsOf = (node: Identifier) =>
  Object.entries(node).filter(([key]) => key !== '__compat') as [string, Identifier][];

const { builtins, statements, regular_expressions: patterns } = data.javascript;

const apis = [data.api, builtins!].flatMap((group) =>
  partsOf(group).flatMap(([owner, node]): Api[] => {
    const members = partsOf(node).filter(
      ([key]) => /^[a-z]\w*$/i.test(key) && key !== owner && !/_(event|parameter)$|[a-z]_[a-z]+_/.test(key),
    );
    return [
      { owner: null, name: owner, needs: neededFor(node) },
      ...members.map(([key, member]) => ({
        owner,
        name: key.replace(/_static$/, ''),
        needs: neededFor(member),
      })),
    ];
  }),
);

export const newerApis = apis.filter(({ needs }) => needs.length > 0);

const syntax = (name: string, node: Identifier): Api => ({ owner: null, name, needs: neededFor(node) });

export const newerSyntax = {
  using: syntax('using', statements!.using!),
  unicodeSets: syntax('The flag v', builtins!.RegExp!.unicodeSets!),
  modifiers: syntax('A group with flags', patterns!.modifier!),
};

const common = new Set(
  apis.filter(({ owner, needs }) => owner !== null && needs.length === 0).map(({ name }) => name),
);
/** The types whose methods pages call. Of Iterator's, our own objects also have `take` and `drop`. */
const everydayOwners = new Set(
  `AbortSignal Animation Array ArrayBuffer Blob Clipboard DataView Date Document Element EventTarget FormData Headers HTMLButtonElement
  HTMLDialogElement HTMLElement HTMLInputElement Map Navigator Node Object Performance Promise Range ReadableStream RegExp
  Request Response Selection Set ShadowRoot Storage String TypedArray Uint8Array URL URLSearchParams WeakMap Window`.split(
    /\s+/,
  ),
);
/** Methods that their name alone identifies: no API that all browsers support has the same name. */
export const distinctiveNames = new Map(
  newerApis
    .filter(({ owner, name }) => name === 'toArray' || (everydayOwners.has(owner ?? '') && !common.has(name)))
    .map((api) => [api.name, api]),
);
