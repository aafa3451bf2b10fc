import type { AlertTargetView, DeliveryFailure } from '@/lib/api/alerts';
import { reasonText } from '@/lib/base/reason';
import { weakTlsCode, weakTlsReason } from '@/lib/base/weak-tls';
import { proxyErrorIn } from '@/lib/connect/http/proxy-error';

/** The outcomes of the messages to one target. Pure. */

interface ErrorFields {
  readonly name?: unknown;
  readonly code?: unknown;
  /** The mail library replaces the code of a socket's error with its own, and keeps it here. */
  readonly originalCode?: unknown;
  readonly status?: unknown;
  /** The status of an SMTP reply. */
  readonly responseCode?: unknown;
  readonly cause?: unknown;
}

const causesMax = 5;
const tlsCodes = /CERT|SSL|TLS|SIGNATURE/;

/** Keeps only codes, because the message of an error may quote a secret URL or the target's response. */
export function failureOf(error: unknown): DeliveryFailure {
  const ofProxy = proxyErrorIn(error);
  if (ofProxy !== undefined) return { why: ofProxy.why, code: ofProxy.detail, proxy: ofProxy.proxy };
  const chain: ErrorFields[] = [];
  for (let one = error; typeof one === 'object' && one !== null && chain.length < causesMax;) {
    chain.push(one);
    one = (one as ErrorFields).cause;
  }
  const { status, responseCode, originalCode } = chain[0] ?? {};
  if (typeof status === 'number') return { why: 'status', code: String(status) };
  if (weakTlsReason(reasonText(error)) !== null) return { why: 'tls', code: weakTlsCode };
  if (typeof originalCode === 'string' && tlsCodes.test(originalCode))
    return { why: 'tls', code: originalCode };
  const codes = chain.map(({ code }) => String(code)).filter((code) => /^[A-Z][A-Z0-9_]+$/.test(code));
  const code = codes.at(-1) ?? 'UNKNOWN';
  if (code === 'EAUTH') return { why: 'login', code };
  if (tlsCodes.test(code)) return { why: 'tls', code };
  if (typeof responseCode === 'number') return { why: 'rejected', code: String(responseCode) };
  const text = `${code} ${String(chain[0]?.name)} ${reasonText(error)}`;
  if (text.includes('ECONNREFUSED')) return { why: 'refused', code: 'ECONNREFUSED' };
  if (/\b(ENOTFOUND|EAI_AGAIN|EDNS)\b/.test(text)) return { why: 'noAddress', code };
  if (/ETIMEDOUT|_TIMEOUT|TimeoutError/.test(text)) return { why: 'timeout', code: 'ETIMEDOUT' };
  return { why: code === 'ESOCKET' && /certificate|SSL/.test(text) ? 'tls' : 'other', code };
}

export class DeliveryResults {
  readonly totals = { delivered: 0, failed: 0 };
  private addresses: readonly string[] = [];
  private readonly failures = new Map<string, { since: number; failure: DeliveryFailure }>();
  private last: { at: number; isTest: boolean } | null = null;

  /** An address identifies one URL or recipient of the target. */
  setAddresses(addresses: readonly string[]): void {
    this.addresses = addresses;
    for (const address of this.failures.keys())
      if (!addresses.includes(address)) this.failures.delete(address);
  }

  note(address: string, at: number, failure: DeliveryFailure | null, isTest = false): void {
    if (!this.addresses.includes(address)) return;
    this.last = { at, isTest };
    this.totals[failure === null ? 'delivered' : 'failed'] += 1;
    if (failure === null) this.failures.delete(address);
    else this.failures.set(address, { since: this.failures.get(address)?.since ?? at, failure });
  }

  isFailing(address: string): boolean {
    return this.failures.has(address);
  }

  view(): Pick<AlertTargetView, 'lastResult' | 'failing'> {
    // A map keeps its order, so the first failure is the oldest.
    const [first] = this.failures.values();
    return {
      lastResult: this.last && { ...this.last, failure: first?.failure ?? null },
      failing:
        first === undefined
          ? null
          : { since: first.since, count: this.failures.size, total: this.addresses.length },
    };
  }
}
