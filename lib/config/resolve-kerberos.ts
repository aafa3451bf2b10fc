import type { ConfigIssueCollector } from './collector';
import { type KerberosEntry, type KerberosSettings, kerberosSettingsOf } from './kerberos-schema';
import type { SecretInputs } from './secrets';

type Inputs = SecretInputs & { readonly absolutePath: (name: string, from: 'file') => string };

export function kerberosOf(
  entry: KerberosEntry,
  field: string,
  { readText, file, absolutePath }: Inputs,
  collect: ConfigIssueCollector,
): KerberosSettings | null {
  let isMissing = false;
  const settings = kerberosSettingsOf(entry, {
    absolutePath: (name) => absolutePath(name, 'file'),
    readText,
    // Kerberos reads its files itself, but only `readText` has them watched for a reload.
    onFile(name) {
      try {
        if (readText(name) === '') isMissing = true;
      } catch {
        isMissing = true;
      }
    },
  });
  if (typeof settings !== 'string') return settings;
  const issue = { source: file?.name ?? '', field, message: settings };
  if (isMissing) collect.addMissing(issue);
  else collect.faults.push(issue);
  return null;
}
