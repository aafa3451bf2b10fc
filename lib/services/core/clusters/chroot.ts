import type { ClusterSettings } from '@/lib/config/settings';
import { absolutePath, relativePathIfWithin } from '@/lib/protocol/path';

/** Four-letter words and AdminServer use full server paths. The console's paths are relative to the chroot. */

/** Returns the path relative to the chroot, or null if it is outside. */
export function belowChroot({ chroot }: Pick<ClusterSettings, 'chroot'>, path: string): string | null {
  return relativePathIfWithin(chroot || '/', path);
}

/** Converts a console path to the full path that members and recorders use. */
export function fromChroot({ chroot }: Pick<ClusterSettings, 'chroot'>, path: string): string {
  return chroot === '' ? path : absolutePath(chroot, path);
}
