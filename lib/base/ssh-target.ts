/** A host in the syntax of `ssh -J`. Null fields come from the SSH configuration. */
export interface SshTarget {
  readonly user: string | null;
  readonly host: string;
  readonly port: number | null;
}

const form = /^(?:ssh:\/\/)?(?:([^\s:]+)@)?(?:\[([\da-f:.]+)\]|(\w[\w.-]*))(?::(\d{1,5}))?$/i;

/** Reads `host`, `user@host:port` or `[::1]:22`. Returns null for anything else. */
export function parseSshTarget(text: string): SshTarget | null {
  const [, user = null, address, name, digits] = form.exec(text.trim()) ?? [];
  const host = address ?? name;
  const port = digits === undefined ? null : Number(digits);
  if (host === undefined || port === 0 || (port ?? 0) > 65_535) return null;
  return { user, host, port };
}
