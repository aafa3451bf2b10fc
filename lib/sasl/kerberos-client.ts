import { KerberosError } from './kerberos/error';
import { Tickets, type KerberosLogin } from './kerberos/login';
import { formatPrincipal } from './kerberos/principal';
import { namesOfHost, serviceNames, type HostNames, type ServiceNaming } from './kerberos/service-names';
import { GssapiClient } from './gssapi';

/** Logs in to members with Kerberos, and caches the tickets for later connections. */
export class KerberosClient {
  readonly tickets: Tickets;

  constructor(
    login: KerberosLogin,
    readonly naming: ServiceNaming,
  ) {
    this.tickets = new Tickets(login);
  }

  /** Starts the exchange for one connection. `address` is the peer's IP address, if known. Throws a KerberosError. */
  async begin(host: string, address: string | null = null): Promise<GssapiClient> {
    const names = await namesOfHost(host, address);
    const { client } = await this.tickets.granting();
    const services = serviceNames(this.naming, names, await this.tickets.readConfig(), client.realm);
    let unknown: KerberosError | null = null;
    for (const service of services)
      try {
        return new GssapiClient(await this.tickets.ticketFor(service));
      } catch (error) {
        if (!(error instanceof KerberosError) || error.reason !== 'unknownService') throw error;
        unknown ??= error;
      }
    throw new KerberosError(
      `${unknown!.message}${explain(names, services.map(formatPrincipal))}`,
      'unknownService',
    );
  }

  close(): void {
    this.tickets.close();
  }
}

/** Explains how the service name was derived, so that an operator knows what to fix. */
function explain({ host, address, reverse }: HostNames, asked: readonly string[]): string {
  const others = asked.length > 1 ? `, nor ${asked.slice(1).join(', ')}` : '';
  const at = address === null ? 'has no address' : `has the address ${address}`;
  const reverseText = reverse === null ? 'no name' : `the name ${reverse}`;
  return `${others}; ${host} ${at}, whose reverse lookup gives ${reverseText}`;
}
