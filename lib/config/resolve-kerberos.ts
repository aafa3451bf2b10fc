import { foreignText } from '@/lib/base/file-text';
import type { ConfigIssueCollector } from './collector';
import { type KerberosEntry, type KerberosSettings, kerberosSettingsOf } from './kerberos-schema';
import { readOrKeep } from './secret-memory';
import type { SecretInputs } from './secrets';

type Inputs = SecretInputs & { readonly absolutePath: (name: string, from: 'file') => string };

export function kerberosOf(
  entry: KerberosEntry,
  field: string,
  inputs: Inputs,
  collect: ConfigIssueCollector,
): KerberosSettings | null {
  return readOrKeep<Inputs, KerberosSettings | null>(
    { field, reference: entry },
    inputs,
    collect,
    (own, issues, last) => readKerberos(entry, field, own, issues, last ?? null),
  );
}

function readKerberos(
  entry: KerberosEntry,
  field: string,
  { readText, file, absolutePath }: Inputs,
  collect: ConfigIssueCollector,
  last: KerberosSettings | null,
): KerberosSettings | null {
  const missing: string[] = [];
  const paths = {
    absolutePath: (name: string) => absolutePath(name, 'file'),
    readText,
    // Kerberos reads its files itself, but only `readText` has them watched for a reload.
    onFile(name: string): void {
      try {
        if (readText(name, foreignText) === '') missing.push(name);
      } catch {
        missing.push(name);
      }
    },
  };
  const settings = kerberosSettingsOf(entry, paths, last);
  if (typeof settings !== 'string') return settings;
  const issue = { source: file?.name ?? '', field, message: settings };
  if (missing[0] !== undefined) collect.addMissing(issue, missing[0]);
  else collect.faults.push(issue);
  return null;
}
