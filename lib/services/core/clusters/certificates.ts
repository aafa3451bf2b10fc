import 'server-only';
import { X509Certificate } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ClusterSettings, ClusterTls } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';

/** The validity periods of the members' and the console's certificates, collected from existing connections. */

export interface Validity {
  readonly from: number;
  readonly to: number;
}

const memberCerts = singleton('certificates', () => new Map<string, Validity>());

function validityOf(from: string, to: string): Validity | null {
  const validity = { from: Date.parse(from), to: Date.parse(to) };
  return Number.isNaN(validity.from) || Number.isNaN(validity.to) ? null : validity;
}

export function noteCertificate(member: Member, stream: Duplex): void {
  if (!(stream instanceof TLSSocket)) return;
  const { valid_from: from, valid_to: to } = stream.getPeerCertificate();
  const validity = validityOf(from, to);
  if (validity !== null) memberCerts().set(memberName(member), validity);
}

const own = new WeakMap<ClusterTls, Validity | null>();

function ownCertificate(tls: ClusterTls): Validity | null {
  const { cert } = tls;
  if (cert === null) return null;
  return own.getOrInsertComputed(tls, () => {
    const { validFrom, validTo } = new X509Certificate(cert);
    return validityOf(validFrom, validTo);
  });
}

/** Lists the console's certificate (`member` is null) and that of each member reached over TLS so far. */
export function certificatesOf({
  tls,
  members,
}: ClusterSettings): { readonly member: string | null; readonly validity: Validity }[] {
  if (tls === null) return [];
  const own = ownCertificate(tls);
  const shown = members.map(memberName).flatMap((member) => {
    const validity = memberCerts().get(member);
    return validity === undefined ? [] : [{ member, validity }];
  });
  return own === null ? shown : [{ member: null, validity: own }, ...shown];
}
