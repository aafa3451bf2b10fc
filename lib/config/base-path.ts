const lengthMax = 200;
/** The first segments of the console's own URLs. A base path that starts with one would be ambiguous. */
const ownSegments = ['api', 'c', '_next'];

/** Returns a path such as `/zk` without a trailing slash (empty for none), or an error message in `fault`. */
export function parseBasePath(
  text: string,
): { readonly path: string; readonly fault: null } | { readonly fault: string } {
  const path = text.trim().replace(/\/+$/, '');
  if (path === '') return { path, fault: null };
  if (path.length > lengthMax) return { fault: `is longer than ${lengthMax} characters` };
  if (!/^(\/[A-Za-z0-9._~-]+)+$/.test(path)) {
    return {
      fault: 'must be a path such as /zk: segments of letters, digits and . _ ~ -, each after a slash',
    };
  }
  const segments = path.slice(1).split('/');
  if (segments.some((segment) => segment === '.' || segment === '..')) {
    return { fault: 'must not contain the segments . and ..' };
  }
  const own = ownSegments.find((segment) => segment === segments[0]);
  if (own === undefined) return { path, fault: null };
  return { fault: `must not begin with /${own}, which the console uses itself` };
}
