'use client';

import { EyeOff } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { Popover } from '@/components/ui/popover';
import { Switch } from '@/components/ui/switch';
import { pathError } from '@/lib/protocol/path';
import { hiding, type FilterProps } from './use-change-items';

/** Hides ephemeral znodes and busy subtrees from the list. */
export function HideFilter({ params, onParams }: FilterProps) {
  const t = useTranslations('changes.hide');
  const [typed, setTyped] = useState('');
  const path = typed.trimStart().replace(/\/$/, '');
  const isReady = path !== '' && pathError(path) === null;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isReady) return;
    onParams(hiding(params, path));
    setTyped('');
  };
  return (
    <Popover title={t('title')} trigger={<Button icon={EyeOff}>{t('open')}</Button>}>
      <form onSubmit={submit} className="flex flex-col gap-2">
        <Switch checked={!params.ephemerals} onChange={(hides) => onParams({ ephemerals: !hides })}>
          {t('ephemerals')}
        </Switch>
        <Field label={t('field')}>
          <Input
            mono
            placeholder="/app/counter"
            value={typed}
            onChange={({ target }) => setTyped(target.value)}
          />
        </Field>
        <Button type="submit" disabled={!isReady} className="self-end">
          {t('add')}
        </Button>
      </form>
    </Popover>
  );
}
