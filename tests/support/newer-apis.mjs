// The JavaScript and DOM APIs that at least one supported browser lacks ("browserslist" in package.json), according to
// MDN's compatibility data. The linter rejects these names in browser code (lint-browsers.mjs), and a test runs the
// built pages without them (tests/e2e/old-browsers.test.ts).
import { readFileSync } from 'node:fs';
import data from '@mdn/browser-compat-data' with { type: 'json' };

const packageFile = new URL('../../package.json', import.meta.url);

/** The oldest supported version of each browser, keyed by MDN's names: `{ chrome: 111, … }`. */
export const supportedBrowsers = Object.fromEntries(
  JSON.parse(readFileSync(packageFile, 'utf8')).browserslist.map((entry) => {
    const [browser, version] = entry.split(' ');
    return [browser, Number(version)];
  }),
);

/** The version ranges that support an API under its standard name and without a flag, as `[first, first without]`. */
function spans(statements) {
  return [statements].flat().flatMap((statement) => {
    const { version_added: added, version_removed: removed } = statement;
    const hidden = statement.flags ?? statement.prefix ?? statement.alternative_name;
    if (hidden !== undefined || typeof added !== 'string' || added === 'preview') return [];
    const number = (version) => Number(version.replace('≤', ''));
    return [[number(added), typeof removed === 'string' ? number(removed) : Infinity]];
  });
}

/**
 * The minimum versions that the browsers without the API would need, such as `Firefox 124`. Empty if all supported
 * versions have it.
 */
function neededFor({ __compat: compat }) {
  if (compat === undefined) return [];
  return Object.entries(supportedBrowsers).flatMap(([browser, oldest]) => {
    const all = spans(compat.support[browser]);
    const lasting = all.filter(([, until]) => until === Infinity);
    if (lasting.length > 0 && all.some(([from, until]) => from <= oldest && oldest < until)) return [];
    const { name } = data.browsers[browser];
    return [lasting.length === 0 ? `no version of ${name} has it` : `${name} ${lasting[0][0]}`];
  });
}

const apis = [data.api, data.javascript.builtins].flatMap((group) =>
  Object.entries(group).flatMap(([owner, node]) => {
    if (owner === '__compat') return [];
    const members = Object.entries(node).filter(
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

/** `owner` is null for a global. Otherwise `name` is a member of the owner itself or of its instances. */
export const newerApis = apis.filter(({ needs }) => needs.length > 0);

const common = new Set(
  apis.filter(({ owner, needs }) => owner !== null && needs.length === 0).map(({ name }) => name),
);
/** The types whose methods pages call. Iterator is excluded, because our own objects also have `take` and `drop`. */
const everydayOwners = new Set(
  `AbortSignal Animation Array ArrayBuffer Blob Clipboard Document Element EventTarget FormData Headers HTMLButtonElement
  HTMLDialogElement HTMLElement HTMLInputElement Map Navigator Node Object Performance Promise Range ReadableStream RegExp
  Request Response Selection Set ShadowRoot Storage String TypedArray Uint8Array URL URLSearchParams WeakMap Window`.split(
    /\s+/,
  ),
);
/** Methods that their name alone identifies: no API that all browsers support has the same name. */
export const distinctiveNames = new Map(
  newerApis
    .filter(({ owner, name }) => everydayOwners.has(owner) && !common.has(name))
    .map((api) => [api.name, api]),
);
