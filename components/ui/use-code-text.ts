'use client';

import { useMessages, useTranslations } from 'use-intl';
import type { ApiErrorCode } from '@/lib/api/errors';

/** The history and jobs store ZooKeeper's own names for these errors. */
const apiCodes: Readonly<Record<string, ApiErrorCode>> = {
  BADVERSION: 'VERSION_CONFLICT',
  CHANGED: 'VERSION_CONFLICT',
  NONODE: 'NO_NODE',
  NOAUTH: 'NO_AUTH',
  NODEEXISTS: 'NODE_EXISTS',
  NOTEMPTY: 'NOT_EMPTY',
  NOCHILDRENFOREPHEMERALS: 'NO_CHILDREN_FOR_EPHEMERALS',
  INVALIDACL: 'INVALID_ACL',
  QUOTAEXCEEDED: 'QUOTA_EXCEEDED',
  UNIMPLEMENTED: 'UNSUPPORTED',
};

/** Returns a plain phrase for a stored error code, or null if there is none. */
export function useCodeText(): (code: string | null) => string | null {
  const t = useTranslations('errors');
  const { errors } = useMessages();
  return (stored) => {
    const code = stored !== null && Object.hasOwn(apiCodes, stored) ? apiCodes[stored]! : stored;
    return code !== null && Object.hasOwn(errors, code) ? t(`${code as ApiErrorCode}.title`) : null;
  };
}
