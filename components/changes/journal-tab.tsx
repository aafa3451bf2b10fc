'use client';

import { useState, type ComponentType } from 'react';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { ChangeDialog } from './change-dialog';
import { ChangeList } from './change-list';

export interface JournalTabProps {
  readonly cluster: string;
  readonly path: string;
  readonly onGo: (path: string) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

export function JournalTab({ cluster, path, onGo, valueChange }: JournalTabProps) {
  const [shown, setShown] = useState<number | null>(null);
  return (
    <div className="h-full overflow-auto">
      <ChangeList cluster={cluster} filter={{ by: 'all', path }} withPath={false} onOpen={setShown} />
      {shown !== null && (
        <ChangeDialog
          key={shown}
          cluster={cluster}
          id={shown}
          valueChange={valueChange}
          onClose={() => setShown(null)}
          onGo={(at) => {
            setShown(null);
            onGo(at);
          }}
          onOpen={setShown}
          onRestore={null}
          onJob={() => setShown(null)}
        />
      )}
    </div>
  );
}
