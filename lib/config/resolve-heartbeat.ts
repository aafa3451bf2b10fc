import { heartbeatDefaults, webhookUrlError, type HeartbeatSettings } from './alert-targets';
import type { ConfigIssueCollector } from './collector';
import type { ConfigFile } from './file-schema';
import { Secret } from './secret';
import { ownedBy } from './secret-memory';
import { secretOf, type SecretInputs } from './secrets';

type HeartbeatInputs = SecretInputs & {
  readonly file: { readonly content: Pick<ConfigFile, 'heartbeat'> } | null;
};

/** The variable replaces the URL of the file's entry. */
export function heartbeatOf(
  inputs: HeartbeatInputs,
  collect: ConfigIssueCollector,
): HeartbeatSettings | undefined {
  const entry = inputs.file?.content.heartbeat;
  const variable = inputs.env.ZOODECK_HEARTBEAT_URL;
  const message = variable ? webhookUrlError(variable) : null;
  // `collect.pick` would quote the value.
  if (message !== null) collect.faults.push({ source: 'ZOODECK_HEARTBEAT_URL', field: '', message });
  const owned = ownedBy(inputs, 'heartbeat');
  const url =
    variable || (entry && (entry.url ?? secretOf(entry, 'heartbeat', owned, collect, webhookUrlError)));
  if (!url) return undefined;
  const { method, everySeconds } = entry ?? heartbeatDefaults;
  return { url: new Secret(url), hasSecretUrl: url !== entry?.url, method, everyMs: everySeconds * 1_000 };
}
