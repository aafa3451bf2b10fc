'use client';

import { useId, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { watchLimits, watchScopes, type WatchScope } from '@/lib/api/watch-modes';
import { pathError } from '@/lib/protocol/path';
import { useVisibility } from '@/lib/queries/permissions';
import { useSavedWatches, useWatchRequests } from '@/lib/queries/saved-watches';
import { newWatches } from './new-watches';

export interface AddWatchProps {
  readonly cluster: string;
  readonly onAdded: () => void;
  readonly onClose: () => void;
}

export function AddWatchDialog({ cluster, onAdded, onClose }: AddWatchProps) {
  const t = useTranslations('watches');
  const common = useTranslations('common');
  const form = useId();
  const { save } = useWatchRequests(cluster);
  const watches = useSavedWatches(cluster).data?.watches ?? [];
  const visibility = useVisibility(cluster);
  const [text, setText] = useState('');
  const [mode, setMode] = useState<WatchScope>('subtree');
  const [invalid, setInvalid] = useState<'invalidPath' | 'hiddenPath' | 'full' | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [isBusy, setBusy] = useState(false);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    // A name may end with a space, but not with a slash.
    const path = text.trimStart().replace(/(?<=.)\/$/, '');
    if (pathError(path) !== null) return setInvalid('invalidPath');
    if (!visibility.showsName(path)) return setInvalid('hiddenPath');
    if (watches.filter((watch) => watch.path !== path).length >= watchLimits.watches)
      return setInvalid('full');
    setBusy(true);
    setError(null);
    try {
      await save([{ path, mode }]);
      newWatches.add(cluster, path);
      onAdded();
    } catch (failure) {
      setError(failure);
      setBusy(false);
    }
  };
  return (
    <Dialog
      open
      size="small"
      title={t('add')}
      losesInput={false}
      onOpenChange={onClose}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form={form} tone="primary" busy={isBusy}>
            {t('add')}
          </Button>
        </>
      }
    >
      <form id={form} onSubmit={(event) => void submit(event)} className="flex flex-col gap-3">
        <Field
          label={t('pathToWatch')}
          help={t('pathHelp')}
          error={invalid && t(invalid, { max: watchLimits.watches })}
        >
          <Input
            mono
            placeholder="/app/config"
            value={text}
            onChange={(event) => {
              setText(event.target.value);
              setInvalid(null);
            }}
          />
        </Field>
        <Field label={t('mode')} help={t(`help.${mode}`)}>
          <Select
            label={t('mode')}
            value={mode}
            onChange={setMode}
            options={watchScopes.map((value) => ({ value, label: t(`modes.${value}`) }))}
          />
        </Field>
        {error !== null && <ErrorNote error={error} />}
      </form>
    </Dialog>
  );
}
