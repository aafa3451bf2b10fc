import fs from 'node:fs';
import path from 'node:path';
import { memberName } from '@/lib/base/connection-string';
import { parseProperties } from '@/lib/base/properties';
import { readZooCfg } from '@/lib/store/files/text-file';
import { reading } from './data-files';

/** The members that a zoo.cfg, a dynamic configuration or /zookeeper/config lists. */

export interface ListedMember {
  readonly id: string;
  readonly peer: string;
  readonly client: string | null;
  readonly isObserver: boolean;
}

export function membersIn(text: string): ListedMember[] {
  return [...parseProperties(text)].flatMap(([key, value]) => {
    const id = /^server\.(\d{1,19})$/.exec(key)?.[1];
    const [addresses = '', clients = ''] = value.trim().split(';');
    const [peer, host] = /^\[?([^|]+?)\]?:\d+:\d+/.exec(addresses) ?? [];
    if (id === undefined || peer === undefined) return [];
    const port = /\d{1,5}$/.exec(clients)?.[0];
    const client = port === undefined ? null : memberName({ host: host!, port: Number(port) });
    return { id: String(BigInt(id)), peer, client, isObserver: /:observer/i.test(addresses) };
  });
}

/** A zoo.cfg that was copied from another host has its dynamic file next to it. */
export function configuredMembers(text: string, file: string): ListedMember[] {
  const named = parseProperties(text).get('dynamicConfigFile')?.trim();
  if (!named) return membersIn(text);
  const dynamic = [named, path.join(path.dirname(file), path.basename(named))].find((one) =>
    fs.existsSync(one),
  );
  return membersIn(dynamic === undefined ? text : reading(dynamic, () => readZooCfg(dynamic)));
}
