'use client';

import { X } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import { ignoredPatternError, isLiteralStar } from '@/lib/api/ignored-paths';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { watchLimits } from '@/lib/api/watch-modes';
import { isDescendant, joinPath, pathError } from '@/lib/protocol/path';
import { useWatchRequests } from '@/lib/queries/saved-watches';

export interface IgnoredPathsProps {
  readonly cluster: string;
  readonly watch: SavedWatch;
  readonly onClose: () => void;
}

/** Edits the subtrees that a watch ignores. Each change is saved at once. */
export function IgnoredPathsDialog({ cluster, watch: { path: root, ignored }, onClose }: IgnoredPathsProps) {
  const t = useTranslations('watches.ignored');
  const common = useTranslations('common');
  const readable = useReadablePath();
  const { save } = useWatchRequests(cluster);
  const [text, setText] = useState('');
  const [invalid, setInvalid] = useState<'invalid' | 'pattern' | 'full' | null>(null);
  const [error, setError] = useState<unknown>(null);
  const [isBusy, setBusy] = useState(false);
  const put = async (paths: string[], onSaved?: () => void): Promise<void> => {
    setBusy(true);
    setError(null);
    await save([{ path: root, ignored: paths }]).then(onSaved, setError);
    setBusy(false);
  };
  const add = (event: FormEvent): void => {
    event.preventDefault();
    const typed = text.trimStart().replace(/\/$/, '');
    const path = typed.startsWith('/') ? typed : joinPath(root, typed);
    const isBelow = pathError(path) === null && isDescendant(path, root) && !isLiteralStar(root, path);
    if (typed === '' || !isBelow) return setInvalid('invalid');
    if (ignoredPatternError(root, path) !== null) return setInvalid('pattern');
    if (ignored.length >= watchLimits.ignored) return setInvalid('full');
    if (!isBusy) void put([...ignored, path], () => setText(''));
  };
  return (
    <Dialog
      open
      size="small"
      title={t('title')}
      description={t('help')}
      losesInput={false}
      onOpenChange={onClose}
      footer={<Button onClick={onClose}>{common('close')}</Button>}
    >
      <form onSubmit={add} className="flex flex-col gap-3">
        <Field
          label={t('path')}
          error={invalid && t(invalid, { path: readable(root), max: watchLimits.ignored })}
        >
          <Input
            mono
            placeholder={joinPath(root, 'locks')}
            value={text}
            onChange={({ target }) => {
              setText(target.value);
              setInvalid(null);
              setError(null);
            }}
          />
        </Field>
        <Button type="submit" busy={isBusy} className="self-end">
          {t('add')}
        </Button>
        {error !== null && <ErrorNote error={error} />}
        {ignored.length > 0 && (
          <ul aria-label={t('title')} className="divide-y divide-line rounded-base border border-line">
            {ignored.map((path) => (
              <li key={path} className="flex items-center gap-2 py-0.5 pr-0.5 pl-2">
                <span className="min-w-0 grow font-mono text-xs wrap-anywhere">
                  <ReadablePath path={path} />
                </span>
                <IconButton
                  icon={X}
                  label={t('remove', { path: readable(path) })}
                  onClick={() => !isBusy && void put(ignored.filter((other) => other !== path))}
                />
              </li>
            ))}
          </ul>
        )}
      </form>
    </Dialog>
  );
}
