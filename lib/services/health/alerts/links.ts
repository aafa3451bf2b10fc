import 'server-only';
import os from 'node:os';
import { consoleHost } from '@/lib/config/host';
import { isWildcardHost } from '@/lib/base/listen-host';
import type { Condition } from './notices';

/** The console's own address, for links if `publicUrl` is not set. A proxy in front of the console makes it wrong. */
export function assumedUrl(): string {
  const { host, port, basePath, allowedHosts } = consoleHost().settings;
  const isAnyAddress = isWildcardHost(host);
  const name = isAnyAddress ? (allowedHosts.find((one) => /^[\w[][^*]*$/.test(one)) ?? os.hostname()) : host;
  return `http://${/^[^[].*:|^:/.test(name) ? `[${name}]` : name}:${port}${basePath}`;
}

export const linkTo = (page: string): Pick<Condition, 'link'> => ({
  link: `${consoleHost().settings.access.publicUrl ?? assumedUrl()}${page}`,
});
