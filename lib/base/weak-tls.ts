/** Node refuses RSA and Diffie-Hellman keys below 2,048 bits, and signatures with SHA-1 or MD5. */

/** Node has no code of its own for most of these errors. */
export const weakTlsCode = 'TLS_TOO_WEAK';

const reasons =
  /(?:EE|CA) (?:certificate key|signature digest algorithm) too weak|(?:ee|ca|dh) key too small|ca md too weak/;

/** Returns OpenSSL's reason if an error's text is about such a key or signature. */
export const weakTlsReason = (text: string): string | null => reasons.exec(text)?.[0] ?? null;

/** Returns the cause and the remedy if an error's text is about such a key or signature. */
export function weakTlsMessage(text: string): string | null {
  const reason = weakTlsReason(text);
  return (
    reason &&
    `a TLS key or signature is too weak (${reason}); use keys of at least 2,048 bits, and certificates signed with SHA-256`
  );
}
