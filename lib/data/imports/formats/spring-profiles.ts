import { importError, storeInsteadError, type ImportNode } from '../imported';
import { SettingNodes, type Setting } from './setting-nodes';

/**
 * Maps settings to znodes as Spring Cloud ZooKeeper reads them: one znode per key, such as `server.port`. Without
 * profiles, they go directly below the target. With profiles, each set of settings gets its own parent, such as
 * `orders` and `orders,dev`.
 */

export type SpringDocument = readonly Setting[];

const profileKey = /^spring\.(config\.activate\.onprofile|profiles)(\[\d+\])?$/;
const activation = 'spring.config.activate.';
const nameKey = 'spring.application.name';
const defaultName = 'application';

/** Spring treats `onProfile` and `on-profile` as the same key. */
const relaxed = (key: string): string => key.toLowerCase().replace(/[-_]/g, '');

/** Whether a key says when its document applies, and so does not become a znode. */
export const isActivationKey = (key: string): boolean =>
  profileKey.test(relaxed(key)) || relaxed(key).startsWith(activation);

const textOf = ({ value }: Setting): string => value?.toString() ?? '';

/** Returns the profiles of a document, or none if it always applies. */
function profilesOf(settings: SpringDocument): string[] {
  const names: string[] = [];
  for (const setting of settings) {
    const { key, line } = setting;
    if (profileKey.test(relaxed(key))) {
      const own = textOf(setting).split(',');
      const expression = own.find((name) => /[!&|()\s/]/.test(name.trim()));
      if (expression !== undefined)
        throw storeInsteadError(
          `the profile ${JSON.stringify(expression.trim())} is an expression, and Spring Cloud ZooKeeper supports only profile names`,
          line,
        );
      for (const name of own) if (name.trim() !== '') names.push(name.trim());
    } else if (relaxed(key).startsWith(activation))
      throw storeInsteadError(`Spring Cloud ZooKeeper has no settings that depend on ${key}`, line);
  }
  return names;
}

/** Returns the parent paths for the settings of each document, relative to the target. */
function parentPathsOf(documents: readonly SpringDocument[]): string[][] {
  const profiles = documents.map(profilesOf);
  if (profiles.every(({ length }) => length === 0)) return documents.map(() => ['']);
  const name = documents
    .filter((_, index) => profiles[index]!.length === 0)
    .flat()
    .findLast(({ key }) => relaxed(key) === nameKey);
  const context = `/${(name && textOf(name)) || defaultName}`;
  return profiles.map((names) =>
    names.length === 0 ? [context] : names.map((profile) => `${context},${profile}`),
  );
}

function requireName({ key, line }: Setting): void {
  if (key === '') throw importError('a value has no key', line);
  if (key.includes('/'))
    throw storeInsteadError(
      `the key ${JSON.stringify(key.slice(0, 200))} has a slash, which no znode’s name can have. Paths begin with a slash, in all lines`,
      line,
    );
}

export function springNodes(documents: readonly SpringDocument[]): ImportNode[] {
  const nodes = new SettingNodes();
  const parentPaths = parentPathsOf(documents);
  for (const [index, settings] of documents.entries()) {
    for (const parentPath of parentPaths[index]!) {
      for (const setting of settings) {
        if (profileKey.test(relaxed(setting.key))) continue;
        requireName(setting);
        nodes.add(`${parentPath}/${setting.key}`, setting);
      }
    }
  }
  return nodes.all();
}
