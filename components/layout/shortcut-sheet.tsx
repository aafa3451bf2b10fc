'use client';

import { BookOpen } from 'lucide-react';
import { useRef } from 'react';
import { useTranslations } from 'use-intl';
import { openGlossary } from '@/components/terms/glossary-host';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { keysOf, shortcutTable, type ShortcutGroup, type ShortcutId } from '@/components/ui/shortcuts';
import { KeyHint } from '@/components/ui/values';
import { pages } from './pages';
import { pagePrefix } from './page-chord';

export interface SheetProps {
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
}

export function ShortcutSheet({ open, onOpenChange }: SheetProps) {
  const t = useTranslations('frame');
  const list = useRef<HTMLDivElement>(null);
  const opensGlossary = useRef(false);
  return (
    <Dialog
      open={open}
      onOpenChange={onOpenChange}
      title={t('keys.title')}
      size="large"
      initialFocus={list}
      onClosed={() => {
        if (opensGlossary.current) openGlossary();
        opensGlossary.current = false;
      }}
      footer={
        <Button
          icon={BookOpen}
          onClick={() => {
            opensGlossary.current = true;
            onOpenChange(false);
          }}
        >
          {t('palette.words')}
        </Button>
      }
    >
      {/* Focused, so that the arrow keys scroll a long list. */}
      <div
        ref={list}
        role="group"
        aria-label={t('keys.title')}
        tabIndex={0}
        className="scroll-mt-3 gap-x-8 outline-none md:columns-2"
      >
        {(Object.keys(shortcutTable) as ShortcutGroup[]).map((group) => (
          <section key={group} className="mb-4 break-inside-avoid">
            <h2 className="mb-1 text-xs text-ink-3">{t(`keys.groups.${group}`)}</h2>
            <dl>
              {(Object.entries(shortcutTable[group]) as [ShortcutId, readonly string[]][]).map(
                ([id, chords]) => (
                  <Row key={id} label={t(`keys.${id}`)}>
                    {chords.map((chord) => (
                      <KeyHint key={chord} keys={keysOf(chord, t('keys.space'))} />
                    ))}
                  </Row>
                ),
              )}
            </dl>
          </section>
        ))}
        <section className="break-inside-avoid">
          <h2 className="mb-1 text-xs text-ink-3">{t('pages.label')}</h2>
          <dl>
            {pages.map(({ name, key }) => (
              <Row key={name} label={t(`pages.${name}`)}>
                <KeyHint keys={[pagePrefix, key]} />
              </Row>
            ))}
          </dl>
        </section>
      </div>
    </Dialog>
  );
}

function Row({ label, children }: { readonly label: string; readonly children: React.ReactNode }) {
  return (
    <div className="flex min-h-7 items-center justify-between gap-4">
      <dt>{label}</dt>
      <dd className="flex shrink-0 gap-2">{children}</dd>
    </div>
  );
}
