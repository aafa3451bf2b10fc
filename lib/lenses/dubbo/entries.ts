import { joinPath } from '@/lib/protocol/path';

/** Providers, consumers and rules are encoded URLs in the names of znodes. */

export interface Entry {
  readonly path: string;
  readonly protocol: string;
  readonly address: string;
  readonly parameters: Pick<URLSearchParams, 'get' | 'has'>;
}

export function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Parses a name such as `dubbo%3A%2F%2F10.0.0.1%3A20880%2Fcom.shop.Stock%3Fversion%3D1`. */
export function entryOf(parent: string, name: string): Entry | null {
  const match = /^([\w+.,*-]+):\/\/([^/?]*)[^?]*(?:\?(.*))?$/s.exec(decoded(name));
  if (match === null) return null;
  return {
    path: joinPath(parent, name),
    protocol: match[1]!,
    address: match[2]!,
    parameters: new URLSearchParams(match[3] ?? ''),
  };
}

/** Before 2.7, the defaults of an application have the prefix `default.`. */
export const parameterOf = ({ parameters }: Entry, name: string): string =>
  parameters.get(name) || parameters.get(`default.${name}`) || '';

export const isEnabled = (entry: Entry): boolean =>
  parameterOf(entry, 'enabled') !== 'false' && parameterOf(entry, 'disabled') !== 'true';
