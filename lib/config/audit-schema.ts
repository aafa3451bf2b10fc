import { z } from 'zod';
import { dayMs } from '@/lib/base/duration';

/** `audit` in the configuration file: the retention of the audit log, and where it is forwarded. */

/** A syslog server, or a local socket such as `/dev/log`. */
export type SyslogAddress =
  | { readonly way: 'udp' | 'tcp' | 'tls'; readonly host: string; readonly port: number }
  | { readonly way: 'socket'; readonly file: string };

export type AuditTarget =
  | { readonly kind: 'stdout' }
  | { readonly kind: 'syslog'; readonly name: string; readonly to: SyslogAddress };

export interface AuditSettings {
  readonly ageMs: number;
  readonly lines: number;
  readonly targets: readonly AuditTarget[];
}

const defaultPorts = { udp: 514, tcp: 514, tls: 6514 } as const;

function addressOf(text: string): SyslogAddress | null {
  if (text.startsWith('/')) return { way: 'socket', file: text };
  const [, way, rest] = /^(udp|tcp|tls):\/\/([^@/?#]+)\/?$/.exec(text) ?? [];
  // URL only parses hosts like a browser if it knows the scheme.
  if (way === undefined || !URL.canParse(`http://${rest}`)) return null;
  const { hostname, port } = new URL(`http://${rest}`);
  const known = way as keyof typeof defaultPorts;
  const isDefault = port === '' && !/:80$/.test(rest ?? '');
  const number = isDefault ? defaultPorts[known] : Number(port || 80);
  return { way: known, host: hostname.replace(/^\[|\]$/g, ''), port: number };
}

const syslog = z
  .string()
  .max(1_000)
  .transform((text, context): AuditTarget => {
    const to = addressOf(text);
    if (to !== null) return { kind: 'syslog', name: text, to };
    const message = 'must be udp://host:port, tcp://host:port, tls://host:port, or a socket such as /dev/log';
    context.addIssue({ code: 'custom', message, input: text });
    return z.NEVER;
  });

const target = z.union(
  [
    z.literal('stdout').transform((): AuditTarget => ({ kind: 'stdout' })),
    z.strictObject({ syslog }).transform((entry) => entry.syslog),
  ],
  { error: 'must be stdout, or { syslog: udp://host:514 }' },
);

export const audit = z
  .strictObject({
    keepDays: z.int().min(1).max(36_500).default(400),
    keepLines: z.int().min(1_000).max(100_000_000).default(1_000_000),
    to: z.array(target).max(10).default([]),
  })
  .prefault({})
  .transform(({ keepDays, keepLines, to }): AuditSettings => ({
    ageMs: keepDays * dayMs,
    lines: keepLines,
    targets: to,
  }));

export const defaultAudit: AuditSettings = audit.parse({});
