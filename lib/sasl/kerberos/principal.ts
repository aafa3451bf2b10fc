/** A name in Kerberos: `zookeeper/zk1.example.com@EXAMPLE.COM`. */
export interface Principal {
  readonly names: readonly string[];
  readonly realm: string;
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', b: '\b', 0: '\0' };

/** `realm` is the default realm. Returns null for invalid text. A backslash escapes `/`, `@` and itself. */
export function parsePrincipal(text: string, realm: string): Principal | null {
  const names = [''];
  let own: string | null = null;
  const add = (piece: string): void => {
    if (own === null) names[names.length - 1] += piece;
    else own += piece;
  };
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at]!;
    if (char === '\\') {
      at += 1;
      const next = text[at];
      if (next === undefined) return null;
      add(escapes[next] ?? next);
    } else if (char === '/' && own === null) names.push('');
    else if (char === '@') {
      if (own !== null) return null;
      own = '';
    } else add(char);
  }
  const found = own ?? realm;
  return names.includes('') || found === '' ? null : { names, realm: found };
}

const escaped = (name: string): string => name.replace(/[\\/@]/g, '\\$&');

export const formatPrincipal = ({ names, realm }: Principal): string =>
  `${names.map(escaped).join('/')}@${escaped(realm)}`;

export const isSamePrincipal = (one: Principal, other: Principal): boolean =>
  formatPrincipal(one) === formatPrincipal(other);

/** Returns the principal of the ticket-granting service for `realm`, as registered in the realm `from`. */
export const ticketGranter = (realm: string, from = realm): Principal => ({
  names: ['krbtgt', realm],
  realm: from,
});

export const isTicketGranter = ({ names }: Principal): boolean => names.length === 2 && names[0] === 'krbtgt';
