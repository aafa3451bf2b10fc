import { z } from 'zod';
import { isLoopback } from '@/lib/base/loopback';
import type { ConfigIssueCollector } from './collector';
import type { ConfigFile } from './file-schema';
import type { ConsoleSettings } from './settings';

/** The choices that decide whether the console may start, and as what. */

interface StartInputs {
  readonly options: { readonly rehearsal?: boolean | undefined; readonly takeover?: boolean | undefined };
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly file: { readonly content: ConfigFile } | null;
}

export const textYesNo = z
  .enum(['0', '1', 'true', 'false'])
  .transform((text) => text === '1' || text === 'true');

export function checkRequiredLogin(
  host: string,
  hasLogin: boolean,
  { env, file }: StartInputs,
  collect: ConfigIssueCollector,
): void {
  const chosen = collect.pick(textYesNo, [['ZOODECK_REQUIRE_LOGIN', env.ZOODECK_REQUIRE_LOGIN]]);
  const isRequired = chosen ?? file?.content.requireLogin ?? true;
  if (hasLogin || !isRequired || isLoopback(host)) return;
  const message =
    `The console refuses to serve ${host} without login: anyone who reaches it could change its clusters. ` +
    'Either configure "login" and "roles" in zoodeck.yaml (docs/deploy/access.md), or, if only trusted people can reach the port, ' +
    'write "requireLogin: false" there or set ZOODECK_REQUIRE_LOGIN=false.';
  collect.faults.push({ source: '', field: '', message });
}

export function startModeOf(
  { options, env }: StartInputs,
  collect: ConfigIssueCollector,
): Pick<ConsoleSettings, 'isRehearsal' | 'takesOver'> {
  return {
    isRehearsal: options.rehearsal ?? collect.pick(textYesNo, [['ZOODECK_REHEARSAL', env.ZOODECK_REHEARSAL]]),
    takesOver: options.takeover ?? collect.pick(textYesNo, [['ZOODECK_TAKEOVER', env.ZOODECK_TAKEOVER]]),
  };
}
