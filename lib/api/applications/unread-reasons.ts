/** Why a lens left a znode out. */
export const unreadReasons = ['limit', 'mask', 'acl', 'role', 'chroot', 'damaged'] as const;
export type UnreadReason = (typeof unreadReasons)[number];
