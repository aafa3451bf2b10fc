import { formatPrincipal, type Principal } from './principal';

/**
 * Rules that map principals to short names: `DEFAULT` and `RULE:[n:format](pattern)s/from/to/g`, as in the KerberosName
 * class of Hadoop and Apache ZooKeeper.
 */

export type NameRule =
  | { readonly kind: 'default' }
  | {
      readonly kind: 'rule';
      /** The number of components in the principal, excluding the realm. */
      readonly names: number;
      /** `$0` is the realm, and `$1` the first component. */
      readonly format: string;
      readonly pattern: RegExp | null;
      readonly replace: { readonly from: RegExp; readonly to: string } | null;
    };

export class NameRuleError extends Error {
  override readonly name = 'NameRuleError';
}

const rule = /\s*(?:(DEFAULT)|RULE:\[(\d*):([^\]]*)\](?:\(([^)]*)\))?(?:s\/([^/]*)\/([^/]*)\/(g)?)?)/y;

function patternOf(text: string, flags = ''): RegExp {
  try {
    return new RegExp(text, flags);
  } catch {
    throw new NameRuleError(`the pattern ${text} cannot be read`);
  }
}

/** Converts a replacement from Java's syntax, in which a literal dollar sign is `\$` instead of `$$`. */
const replacementOf = (text: string): string =>
  text.replace(/\\(.)|\$(?!\d)/g, (_all, kept?: string) =>
    kept === undefined || kept === '$' ? '$$' : kept,
  );

/** Throws a NameRuleError. */
export function parseNameRules(text: string): NameRule[] {
  const rules: NameRule[] = [];
  const all = text.trim();
  for (let at = 0; at < all.length; at = rule.lastIndex) {
    rule.lastIndex = at;
    const found = rule.exec(all);
    if (found === null) throw new NameRuleError(`${all.slice(at).trim()} is not a valid rule`);
    const [, isDefault, count, format, pattern, from, to, isGlobal] = found;
    if (isDefault !== undefined) {
      rules.push({ kind: 'default' });
      continue;
    }
    const names = Number(count);
    for (const [, digits] of format!.matchAll(/\$(\d+)/g))
      if (Number(digits) > names) throw new NameRuleError(`${format} names part ${digits} of ${names}`);
    rules.push({
      kind: 'rule',
      names,
      format: format!,
      pattern: pattern === undefined ? null : patternOf(`^(?:${pattern})$`),
      replace:
        from === undefined
          ? null
          : { from: patternOf(from, isGlobal === undefined ? '' : 'g'), to: replacementOf(to!) },
    });
  }
  return rules;
}

/** Returns null if no rule applies, or if the result is empty or still contains `/` or `@`. */
export function shortNameOf(
  principal: Principal,
  rules: readonly NameRule[],
  defaultRealm: string | null,
): string | null {
  const { names, realm } = principal;
  if (names.length > 2) return null;
  for (const one of rules) {
    let short: string | null = null;
    if (one.kind === 'default') short = realm === defaultRealm ? names[0]! : null;
    else if (one.names === names.length) {
      const base = one.format.replace(
        /\$(\d+)/g,
        (_all, digits: string) => [realm, ...names][Number(digits)]!,
      );
      if (one.pattern === null || one.pattern.test(base))
        short = one.replace === null ? base : base.replace(one.replace.from, one.replace.to);
    }
    if (short !== null) return /[/@]/.test(short) || short === '' ? null : short;
  }
  return null;
}

export interface IdentityRules {
  readonly rules: readonly NameRule[];
  readonly defaultRealm: string | null;
  /** kerberos.removeHostFromPrincipal and kerberos.removeRealmFromPrincipal. */
  readonly removesHost: boolean;
  readonly removesRealm: boolean;
}

/** Returns the principal's id for ACLs, or why it has none. */
export function identityOf(
  principal: Principal,
  settings: IdentityRules,
): { readonly id: string } | { readonly fault: string } {
  const short = shortNameOf(principal, settings.rules, settings.defaultRealm);
  if (short === null) {
    const realm = settings.defaultRealm ?? 'none';
    return {
      fault: `no auth_to_local rule maps ${formatPrincipal(principal)} to a name (the default realm is ${realm})`,
    };
  }
  const host = settings.removesHost || principal.names.length < 2 ? '' : `/${principal.names[1]}`;
  return { id: `${short}${host}${settings.removesRealm ? '' : `@${principal.realm}`}` };
}
