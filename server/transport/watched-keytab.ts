import { withoutBlocking } from '@/lib/sasl/kerberos/files';
import type { KeytabEntry } from '@/lib/sasl/kerberos/keytab';
import { loadKeytab } from '@/lib/sasl/kerberos/sources';

const pollMs = 1_000;

/** A keytab that is read again in the background, because a login must not wait for the disk. */
export class WatchedKeytab {
  private inUse: readonly KeytabEntry[];
  private newest: readonly KeytabEntry[];

  /** Throws a KerberosError. */
  constructor(private readonly path: string) {
    this.inUse = this.newest = loadKeytab(path);
    poll(new WeakRef(this));
  }

  /** If the file is unusable, the previous keys stay. */
  async reload(): Promise<void> {
    this.newest = await withoutBlocking((files) => loadKeytab(this.path, files)).catch(() => this.newest);
  }

  /** `isStale` means that a key was missing. Until then, tickets for the earlier keys remain valid. */
  current(isStale: boolean): readonly KeytabEntry[] {
    if (isStale) this.inUse = this.newest;
    return this.inUse;
  }
}

/** The polling ends when nothing uses the keytab any more. */
function poll(reference: WeakRef<WatchedKeytab>): void {
  setTimeout(() => {
    const reloading = reference.deref()?.reload();
    void reloading?.then(() => poll(reference));
  }, pollMs).unref();
}
