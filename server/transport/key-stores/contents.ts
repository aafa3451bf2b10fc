/** The content of a key or trust store of any format, as PEM text. */
export interface StoreContents {
  readonly identities: readonly TlsIdentity[];
  /** The CA certificates. */
  readonly trusted: readonly string[];
}

export interface TlsIdentity {
  /** Not encrypted. */
  readonly key: string;
  /** The key's own certificate, followed by its issuers. */
  readonly chain: readonly string[];
}

export function toPem(label: 'CERTIFICATE' | 'PRIVATE KEY', der: Buffer): string {
  const lines = der.toString('base64').match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}
