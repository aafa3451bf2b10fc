import { imageWith } from './recorded-history';

/** Registrations for tests that list and search changes. */

export const providerPath = (service: string, address: string, application: string): string =>
  `/dubbo/${service}/providers/${encodeURIComponent(
    `dubbo://${address}/${service}?application=${application}&interface=${service}&side=provider&timeout=3000`,
  )}`;

/** A Spring Cloud instance, whose address is only in its value. */
export function springInstance(name: string, id: string, address: string): { path: string; value: string } {
  const [host, port] = address.split(':');
  const value = { name, id, address: host, port: Number(port), registrationTimeUTC: 1_790_000_000_000 };
  return { path: `/services/${name}/${id}`, value: JSON.stringify(value) };
}

export const ephemeralWith = (value: string, acl?: Parameters<typeof imageWith>[2]) =>
  imageWith(value, { ephemeralOwner: 7n }, acl);
