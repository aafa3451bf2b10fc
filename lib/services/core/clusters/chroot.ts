import type { ClusterSettings } from '@/lib/config/settings';

/** Four-letter words and AdminServer use full server paths. The console's paths are relative to the chroot. */

/** Returns the path relative to the chroot, or null if it is outside. */
export function belowChroot({ chroot }: Pick<ClusterSettings, 'chroot'>, path: string): string | null {
  if (chroot === '') return path;
  if (path === chroot) return '/';
  return path.startsWith(`${chroot}/`) ? path.slice(chroot.length) : null;
}

/** Converts a console path to the full path that members and recorders use. */
export function fromChroot({ chroot }: Pick<ClusterSettings, 'chroot'>, path: string): string {
  return path === '/' && chroot !== '' ? chroot : `${chroot}${path}`;
}
