'use client';

import { Search } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Input } from '@/components/ui/input';
import { pathError } from '@/lib/protocol/path';

export interface PathFormProps {
  readonly initial: string;
  readonly searching: boolean;
  readonly onShow: (path: string) => void;
  readonly onScan: (path: string) => void;
}

export function PathForm({ initial, searching, onShow, onScan }: PathFormProps) {
  const t = useTranslations('locks');
  const errors = useTranslations('errors.BAD_PATH');
  // The exact reason is known only in English.
  const isEnglish = useLocale() === 'en';
  const [text, setText] = useState(initial);
  const [submitted, setTried] = useState(false);
  const path = text.trimStart();
  const fault = pathError(path);
  const ifValid = (onPath: (path: string) => void) => {
    setTried(true);
    if (fault === null) onPath(path);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    ifValid(onShow);
  };
  return (
    <form
      onSubmit={submit}
      className="flex flex-wrap items-start gap-2 rounded-base border border-line bg-surface px-3 py-2"
    >
      <p className="w-full text-xs text-ink-2">{t('pathHelp')}</p>
      <div className="min-w-48 grow sm:max-w-xl">
        <Input
          mono
          aria-label={t('path')}
          placeholder={t('path')}
          aria-invalid={(submitted && fault !== null) || undefined}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        {submitted && fault !== null && (
          <p role="alert" className="mt-0.5 text-xs text-danger-text">
            {isEnglish ? t('pathFault', { fault }) : errors('next')}
          </p>
        )}
      </div>
      <Button type="submit">{t('show')}</Button>
      <Button icon={Search} busy={searching} onClick={() => ifValid(onScan)}>
        {t('scan')}
      </Button>
    </form>
  );
}
