import { oneAtATime } from '@/lib/base/one-at-a-time';
import { cacheFileOf } from './cache-names';
import { KerberosError, formatKerberosSpan, formatKerberosTime } from './error';
import { blockingFiles, withoutBlocking } from './files';
import { KdcClient, type ClientSecret, type TicketRequestOptions } from './kdc-client';
import { kdcLink } from './kdc-link';
import { describeKeys, newestKeys, principalsOf } from './keytab';
import { realmsBetween, type Krb5Config } from './krb5-conf';
import * as records from './messages';
import { formatPrincipal, isSamePrincipal, parsePrincipal, ticketGranter, type Principal } from './principal';
import { loadKeytab, loadKrb5Conf, loadTicketCache } from './sources';
import type { Credential } from './ticket-cache';

/** A client's Kerberos credentials. Its tickets are renewed before they expire, so that a reconnect needs no KDC. */

export interface KerberosLogin {
  /** With or without the realm. Null selects the only principal in the keytab or cache. */
  readonly principal: string | null;
  readonly secret:
    | { readonly kind: 'keytab'; readonly path: string }
    /** A file, or a name such as `DIR:/run/caches`. Null selects the current user's cache. */
    | { readonly kind: 'cache'; readonly path: string | null };
  /** Null selects the system's krb5.conf. */
  readonly krb5Conf: string | null;
}

/** Tickets are replaced after this fraction of their lifetime, as in Java's clients. */
const renewAt = 0.8;
/** The minimum remaining lifetime of a ticket for a new connection. */
const marginSeconds = 5;
const retryMs = 60_000;

const nowSeconds = (): number => Date.now() / 1000;

/** Throws a KerberosError if the keytab lacks the principal, or has several and none was named. */
export function keytabSecret(
  path: string,
  named: string | null,
  realm: string | null,
  files = blockingFiles,
): { readonly principal: Principal; readonly secret: ClientSecret } {
  const entries = loadKeytab(path, files);
  const all = principalsOf(entries);
  const fileError = (message: string): KerberosError => new KerberosError(message, 'file');
  if (all.length === 0) throw fileError(`the keytab ${path} has no keys`);
  if (named === null && all.length > 1)
    throw fileError(`the keytab ${path} has keys of ${all.join(', ')}: name one of them as the principal`);
  const principal = parsePrincipal(named ?? all[0]!, realm ?? '');
  if (principal === null)
    throw fileError(`${named} is not a valid principal, or has no realm and krb5.conf has no default_realm`);
  const keys = newestKeys(entries, principal);
  if (keys.length === 0) {
    const own = entries.filter((entry) => isSamePrincipal(entry.principal, principal));
    throw own.length > 0
      ? new KerberosError(
          `the keytab ${path} has only ${describeKeys(own)} of ${formatPrincipal(principal)}, and these types are not supported`,
          'encryptionType',
        )
      : fileError(
          `the keytab ${path} has no key of ${formatPrincipal(principal)}, only of ${all.join(', ')}`,
        );
  }
  const secret: ClientSecret = {
    types: keys.map(({ key }) => key.type),
    olderTypes: keys.filter(({ keyVersion }) => keyVersion < keys[0]!.keyVersion).map(({ key }) => key.type),
    text: `the keytab ${path}, which has ${describeKeys(keys)}`,
    keyOf: ({ type }) => keys.find(({ key }) => key.type === type)?.key ?? null,
  };
  return { principal, secret };
}

export class Tickets {
  private readonly kdc = new KdcClient(kdcLink(() => this.readConfig()));
  private tgt: Credential | null = null;
  /** By the requested name: after a referral, the ticket has another realm. */
  private readonly byService = new Map<
    string,
    { readonly service: Principal; readonly ticket: Credential }
  >();
  private timer: NodeJS.Timeout | null = null;
  private isClosed = false;
  private readonly enqueue = oneAtATime();

  constructor(readonly login: KerberosLogin) {}

  /** Reads the file on each call, like other Kerberos programs. Throws a KerberosError. */
  config(): Krb5Config {
    return loadKrb5Conf(this.login.krb5Conf);
  }

  /** Like `config`, without blocking: a member fetches its tickets while it serves. */
  readConfig(): Promise<Krb5Config> {
    return withoutBlocking((files) => loadKrb5Conf(this.login.krb5Conf, process.env, files));
  }

  private async options(): Promise<TicketRequestOptions> {
    const { types, ticketSeconds, renewSeconds } = await this.readConfig();
    return { types, seconds: ticketSeconds, renewSeconds };
  }

  get answeredBy(): string | null {
    return this.kdc.answeredBy;
  }

  get clockAhead(): number | null {
    return this.kdc.clockAhead;
  }

  /** Returns the ticket-granting ticket. Throws a KerberosError. */
  async granting(): Promise<Credential> {
    const { tgt } = this;
    if (tgt !== null && isFresh(tgt)) return tgt;
    try {
      return await this.begin();
    } catch (error) {
      // Keep using a valid ticket while the KDC is unavailable.
      if (tgt !== null && isUsable(tgt) && error instanceof KerberosError) return tgt;
      throw error;
    }
  }

  private async begin(): Promise<Credential> {
    const { secret, principal } = this.login;
    const got =
      secret.kind === 'keytab'
        ? await this.fromKeytab(secret.path, principal)
        : await this.fromCache(secret.path);
    this.tgt = got;
    this.scheduleRenewal(got);
    return got;
  }

  private async fromKeytab(path: string, named: string | null): Promise<Credential> {
    const { defaultRealm } = await this.readConfig();
    const { principal, secret } = await withoutBlocking((files) =>
      keytabSecret(path, named, defaultRealm, files),
    );
    return this.kdc.login(principal, secret, await this.options());
  }

  /** Returns the ticket from `kinit`, and renews it if that is possible and due. */
  private async fromCache(named: string | null): Promise<Credential> {
    const path = await withoutBlocking((files) => cacheFileOf({ ...this.login, name: named }, files));
    const { principal, credentials } = await withoutBlocking((files) => loadTicketCache(path, files));
    const granter = ticketGranter(principal.realm);
    const found = credentials.findLast(({ service }) => isSamePrincipal(service, granter));
    if (found === undefined)
      throw new KerberosError(
        `the ticket cache ${path} of ${formatPrincipal(principal)} has no ticket of its KDC; run kinit`,
        'file',
      );
    const { endTime, renewTill } = found;
    const now = nowSeconds();
    if (endTime <= now) {
      const since = `${formatKerberosTime(endTime)}, ${formatKerberosSpan(now - endTime)} ago`;
      throw new KerberosError(
        `the ticket of ${formatPrincipal(principal)} in ${path} expired at ${since}; run kinit, or use a keytab`,
        'expired',
      );
    }
    const isRenewable = (found.flags & records.ticketFlags.renewable) !== 0 && (renewTill ?? 0) > endTime;
    if (isFresh(found) || !isRenewable) return found;
    const renewed = this.tgt !== null && this.tgt.endTime > endTime ? this.tgt : found;
    return isFresh(renewed) ? renewed : this.kdc.renew(renewed, await this.options());
  }

  /** Schedules the renewal of the cached tickets. Errors are only reported when a ticket is needed. */
  private scheduleRenewal({ startTime, endTime }: Credential): void {
    if (this.timer !== null) clearTimeout(this.timer);
    if (this.isClosed) return;
    const dueMs = (startTime + (endTime - startTime) * renewAt - nowSeconds()) * 1000;
    const waitMs = dueMs < 1000 ? retryMs : Math.min(dueMs, 2 ** 31 - 1);
    this.timer = setTimeout(() => void this.replace(), waitMs).unref();
  }

  private async replace(): Promise<void> {
    try {
      const before = this.tgt;
      const granting = await this.begin();
      if (before === granting) return;
      for (const { service } of this.byService.values()) await this.fetch(service, granting);
    } catch (error) {
      if (!(error instanceof KerberosError)) throw error;
      if (this.isClosed) return;
      this.timer = setTimeout(() => void this.replace(), retryMs).unref();
    }
  }

  /** Returns a service ticket. Exchanges with the KDC run one at a time. Throws a KerberosError. */
  ticketFor(service: Principal): Promise<Credential> {
    return this.enqueue(() => this.find(service));
  }

  private async find(service: Principal): Promise<Credential> {
    const known = this.byService.get(formatPrincipal(service))?.ticket;
    if (known !== undefined && isFresh(known)) return known;
    try {
      return await this.fetch(service, await this.granting());
    } catch (error) {
      if (known !== undefined && isUsable(known) && error instanceof KerberosError) return known;
      throw error;
    }
  }

  private async fetch(service: Principal, granting: Credential): Promise<Credential> {
    const config = await this.readConfig();
    const options = { ...(await this.options()), types: config.serviceTypes };
    const ticket = await this.kdc.ticketFor(service, granting, options, (from, to) =>
      realmsBetween(config, from, to),
    );
    this.byService.set(formatPrincipal(service), { service, ticket });
    return ticket;
  }

  /** Evicts a ticket that the service rejected, because its key may have changed. */
  forget(service: Principal): void {
    for (const [name, known] of this.byService)
      if ([known.service, known.ticket.service].some((one) => isSamePrincipal(one, service)))
        this.byService.delete(name);
  }

  close(): void {
    this.isClosed = true;
    if (this.timer !== null) clearTimeout(this.timer);
  }
}

const isUsable = ({ endTime }: Credential): boolean => endTime - marginSeconds > nowSeconds();
const isFresh = ({ startTime, endTime }: Credential): boolean =>
  startTime + (endTime - startTime) * renewAt > nowSeconds();
