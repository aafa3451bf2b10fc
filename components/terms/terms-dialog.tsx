'use client';

import { ArrowLeft, BookOpen } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { allTerms } from '@/lib/i18n/terms/explain';
import type { TermId } from '@/lib/i18n/terms/terms';
import type { TermTexts } from '@/lib/i18n/terms/text';
import { TermList } from './term-list';
import { TermText } from './term-text';
import { useTermTexts } from './texts';

export interface TermsDialogProps {
  /** The term to show first, or null for the list of all terms. */
  readonly start: TermId | null;
  readonly onClose: () => void;
}

export function TermsDialog({ start, onClose }: TermsDialogProps) {
  const texts = useTermTexts(true);
  if (texts !== null) return <Loaded texts={texts} start={start} onClose={onClose} />;
  return (
    <Dialog open onOpenChange={onClose} title="…">
      <Skeleton className="h-40" />
    </Dialog>
  );
}

/** Null is the list of all terms. */
type DialogPage = TermId | null;

function Loaded({ texts, start, onClose }: TermsDialogProps & { readonly texts: TermTexts }) {
  const { labels } = texts;
  const groups = useMemo(() => allTerms(texts), [texts]);
  const [visited, setVisited] = useState<readonly [DialogPage, ...DialogPage[]]>([start]);
  const [search, setSearch] = useState('');
  const body = useRef<HTMLDivElement>(null);
  const [id] = visited;
  const term = groups.flatMap(({ terms }) => terms).find((one) => one.id === id);
  const go = (next: readonly [DialogPage, ...DialogPage[]]): void => {
    setVisited(next);
    // The clicked link is gone, so move the focus to the start of the new text.
    requestAnimationFrame(() => {
      body.current?.focus({ preventScroll: true });
      body.current?.scrollIntoView({ block: 'start' });
    });
  };
  const before = visited.slice(1);
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={
        term === undefined ? (
          labels.title
        ) : (
          <span className={term.isCode ? 'font-mono' : ''}>{term.name}</span>
        )
      }
      initialFocus={term === undefined ? undefined : body}
      footer={
        term === undefined && before.length === 0 ? undefined : (
          <>
            {before.length > 0 && (
              <Button icon={ArrowLeft} onClick={() => go([before[0]!, ...before.slice(1)])}>
                {labels.back}
              </Button>
            )}
            {term !== undefined && (
              <Button icon={BookOpen} onClick={() => go([null, ...visited])}>
                {labels.all}
              </Button>
            )}
          </>
        )
      }
    >
      <div ref={body} tabIndex={-1} className="scroll-mt-3 outline-none">
        {term === undefined ? (
          <TermList
            texts={texts}
            groups={groups}
            search={search}
            onSearch={setSearch}
            onOpen={(next) => go([next, ...visited])}
          />
        ) : (
          <TermText texts={texts} groups={groups} term={term} onOpen={(next) => go([next, ...visited])} />
        )}
      </div>
    </Dialog>
  );
}
