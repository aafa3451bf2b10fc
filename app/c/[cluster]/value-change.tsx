'use client';

import { lazyComponent } from '@/components/ui/lazy';
import type { ValueChangeProps } from '@/components/ui/value-change';

const ChangeView = lazyComponent(() =>
  import('@/components/node/save/change-view').then((module) => module.ChangeView),
);

/** Shows a job's change to a value with the same diff that the editor shows before saving. */
export function ValueChange(props: ValueChangeProps) {
  return <ChangeView {...props} shape={null} />;
}
