import { parseMember } from '@/lib/base/connection-string';
import type { ConfigIssueCollector } from './collector';
import { type HistoryEntry, type HistorySettings, defaultHistorySettings } from './history-schema';
import { kerberosOf } from './resolve-kerberos';
import { passwordOf, type SecretInputs } from './secrets';
import { pemOf } from './tls';

type Inputs = SecretInputs & { readonly absolutePath: (name: string, from: 'file') => string };

export function historyOf(
  entry: HistoryEntry,
  field: string,
  inputs: Inputs,
  collect: ConfigIssueCollector,
): HistorySettings {
  if (entry === undefined) return defaultHistorySettings;
  const { recorder = null, days, bytes, quorum, tls, sasl, kerberos, subtrees, auditLogs } = entry;
  return {
    recorder,
    days,
    bytes,
    restore: entry.restore ?? null,
    quorum: quorum.flatMap((text) => {
      const member = parseMember(text);
      return typeof member === 'string' ? [] : [member];
    }),
    tls:
      tls === undefined
        ? null
        : { ...pemOf(tls, `${field}.tls`, inputs, collect), checksNames: tls.checkNames },
    sasl: sasl === undefined ? null : passwordOf(sasl, `${field}.sasl`, inputs, collect),
    kerberos: kerberos === undefined ? null : kerberosOf(kerberos, `${field}.kerberos`, inputs, collect),
    subtrees,
    auditLogs: auditLogs.map((name) => inputs.absolutePath(name, 'file')),
  };
}
