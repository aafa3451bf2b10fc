/** Reads a login provider's claims about a user. They are external JSON: any claim may be missing or malformed. */

export type ProviderClaims = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is ProviderClaims =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Returns the claim at `path`, or undefined. Dots select nested fields (`realm_access.roles`). A name may itself
 * contain dots (`https://example.org/groups`), so the longest existing name wins.
 */
export function claimAt(claims: ProviderClaims, path: string): unknown {
  if (Object.hasOwn(claims, path)) return claims[path];
  for (let dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
    const name = path.slice(0, dot);
    const inner = Object.hasOwn(claims, name) ? claims[name] : undefined;
    const found = isObject(inner) ? claimAt(inner, path.slice(dot + 1)) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

export function textAt(claims: ProviderClaims, path: string): string | null {
  const value = claimAt(claims, path);
  return typeof value === 'string' && value.trim() !== '' ? value : null;
}

/** Zitadel sends `{ role: { organizationId: domain } }`. */
const isRoleObject = (value: unknown): value is ProviderClaims =>
  isObject(value) &&
  Object.values(value).every(
    (grant) => isObject(grant) && Object.values(grant).every((domain) => typeof domain === 'string'),
  );

/** Returns the names of a list in JSON text, or null for any other text. */
export function namesInJson(text: string): readonly string[] | null {
  if (!/^\s*\[\s*["\]]/.test(text)) return null;
  try {
    return (JSON.parse(text) as unknown[]).filter((name) => typeof name === 'string');
  } catch {
    return null;
  }
}

function namesIn(item: unknown): readonly string[] {
  if (typeof item === 'string') return [item];
  return isRoleObject(item) ? Object.keys(item) : [];
}

/**
 * Accepts a list, a single name or Zitadel's roles. A name is never split, because it may contain any separator.
 * Returns null if the claim is missing or has another shape.
 */
export function namesAt(claims: ProviderClaims, path: string): readonly string[] | null {
  const value = claimAt(claims, path);
  const items: readonly unknown[] = (typeof value === 'string' ? namesInJson(value) : null) ?? [value].flat();
  if (items.length > 0 && !items.some((item) => typeof item === 'string' || isRoleObject(item))) return null;
  return items.flatMap(namesIn).filter((name) => name !== '');
}

/** Whether the provider sent a link instead of the names, as Entra ID does for a user in more than 200 groups. */
export function isLinked(claims: ProviderClaims, path: string): boolean {
  const { _claim_names: names, hasgroups } = claims;
  return (isObject(names) && Object.hasOwn(names, path)) || (path === 'groups' && hasgroups === true);
}

/** Limits of the claim listing. No provider needs more for its groups. */
const depthMax = 4;
const namesMax = 200;

/** Returns the paths of all claims, in the form that `claimAt` accepts. */
export function claimNames(claims: ProviderClaims): readonly string[] {
  const names: string[] = [];
  const add = (inner: ProviderClaims, prefix: string, depth: number): void => {
    for (const [name, value] of Object.entries(inner)) {
      if (names.length >= namesMax) return;
      const isGroups = name.endsWith(':roles') && isRoleObject(value);
      if (isObject(value) && !isGroups && depth < depthMax) add(value, `${prefix}${name}.`, depth + 1);
      else names.push(`${prefix}${name}`);
    }
  };
  add(claims, '', 1);
  return names;
}
