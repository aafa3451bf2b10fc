/** Znode paths (Apache's PathUtils). The server validates them with `pathError`, whose messages can be shown as is. */

/** The ranges that PathUtils rejects, except U+0000, which has its own message. */
// oxlint-disable-next-line no-control-regex -- control characters are what this looks for
export const forbiddenCharacter = /[\u0001-\u001f\u007f-\u009f\ud800-\uf8ff\ufff0-\uffff]/;

/** Returns why a path is invalid for create, setData, setACL and check, or null if it is valid. */
export function pathError(path: string): string | null {
  if (isPlain(path)) return null;
  if (path === '') return 'the path is empty';
  if (path.charCodeAt(0) !== 47) return 'the path does not start with /';
  if (path.length === 1) return null;
  if (path.charCodeAt(path.length - 1) === 47) return 'the path ends with /';
  if (path.includes('\0')) return 'the path contains a null character';
  if (path.includes('//')) return 'the path contains an empty name (//)';
  if (path.includes('/.') && /\/\.{1,2}(\/|$)/.test(path))
    return 'the path contains a relative name (. or ..)';
  const match = forbiddenCharacter.exec(path);
  if (match === null) return null;
  const code = match[0].charCodeAt(0).toString(16).padStart(4, '0');
  return `the path contains the character U+${code.toUpperCase()} at position ${match.index}, which ZooKeeper forbids`;
}

/** Fast path: printable ASCII, a leading /, no trailing /, and no name that is empty or begins with a dot. */
function isPlain(path: string): boolean {
  let before = 0;
  for (let at = 0; at < path.length; at += 1) {
    const code = path.charCodeAt(at);
    if (code < 0x20 || code > 0x7e) return false;
    if (before === 47 && (code === 47 || code === 46)) return false;
    if (at === 0 && code !== 47) return false;
    before = code;
  }
  return before !== 0 && before !== 47;
}

/** `/a/b` → `/a`, `/a` → `/`. Do not call it for the root, which has no parent. */
export function parentPath(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

/** Whether `path` is below `ancestor`. A znode is not its own descendant, and neither is the root. */
export function isDescendant(path: string, ancestor: string): boolean {
  return ancestor === '/' ? path !== '/' : path[ancestor.length] === '/' && path.startsWith(ancestor);
}

/** Whether `path` is `root` or one of its descendants. */
export function isWithin(path: string, root: string): boolean {
  return path === root || isDescendant(path, root);
}

/** ZooKeeper's system znodes: quotas and configuration. It manages them, and refuses to delete their roots. */
export function isSystem(path: string): boolean {
  return isWithin(path, '/zookeeper');
}

/** ClickHouse Keeper's system znodes. On other servers they are ordinary znodes. */
export function isSystemOfKeeper(path: string): boolean {
  return isWithin(path, '/keeper');
}

export function nodeName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function joinPath(parent: string, name: string): string {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/** `/a/b` → `a`, `b`. The root has no names. */
export function pathNames(path: string): string[] {
  return path.split('/').filter((name) => name !== '');
}

/** `/` → 0, `/a/b` → 2. */
export function pathDepth(path: string): number {
  return path === '/' ? 0 : path.split('/').length - 1;
}

/** `/a/b/c` → `/`, `/a`, `/a/b`. */
export function ancestorPaths(path: string): string[] {
  if (path === '/') return [];
  const ancestors = ['/'];
  for (let slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1))
    ancestors.push(path.slice(0, slash));
  return ancestors;
}

/** Returns the path as it appears if `root` is the chroot: `/a`, `/a/b` → `/b`. The path must be within `root`. */
export function relativePath(root: string, path: string): string {
  return root === '/' ? path : path.slice(root.length) || '/';
}

/** Like `relativePath`, but returns null if the path is outside `root`. */
export function relativePathIfWithin(root: string, path: string): string | null {
  return isWithin(path, root) ? relativePath(root, path) : null;
}

/** Like `relativePath`, but empty for `root` itself, as in backups and exports. */
export function pathSuffix(root: string, path: string): string {
  return path === root ? '' : relativePath(root, path);
}

/** The inverse of `relativePath` and of `pathSuffix`. */
export function absolutePath(root: string, relative: string): string {
  if (relative === '' || relative === '/') return root;
  return root === '/' ? relative : root + relative;
}
