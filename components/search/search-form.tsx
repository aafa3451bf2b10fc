'use client';

import { ArrowLeft, Asterisk, CaseSensitive, FolderTree, Regex, Replace } from 'lucide-react';
import { useId, useRef, type KeyboardEvent, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { isComposing } from '@/components/ui/composition';
import { Input, SearchInput } from '@/components/ui/input';
import { patternError } from '@/lib/base/search-pattern';
import { pathError } from '@/lib/protocol/path';
import { patternOf, subtreeOf, type SearchChoice } from './use-search-choice';

export interface SearchFormProps {
  readonly choice: SearchChoice;
  readonly field: RefObject<HTMLInputElement | null>;
  readonly onChange: (change: Partial<SearchChoice>) => void;
  readonly onEnter: () => void;
  readonly onDown: () => void;
  readonly onClose: () => void;
  /** Null if the user cannot replace anything in this cluster. */
  readonly replace: { readonly count: number; readonly run: () => void } | null;
}

const toggleClass =
  'aria-pressed:border-accent-text aria-pressed:bg-accent-soft aria-pressed:!text-accent-text';
const textMax = 1_000;

export function SearchForm({ choice, field, onChange, onEnter, onDown, onClose, replace }: SearchFormProps) {
  const t = useTranslations('search');
  const errorId = useId();
  const reason = patternError(patternOf(choice));
  const isBadPath = pathError(subtreeOf(choice)) !== null;
  const hasNoPlace = !choice.name && !choice.value;
  const otherError = isBadPath ? t('wrongPath') : hasNoPlace ? t('noPlace') : null;
  const error = reason === null ? otherError : t('wrongPattern', { reason });
  const keys = (enter: () => void) => (event: KeyboardEvent) => {
    const action = { Enter: enter, ArrowDown: onDown, Escape: onClose }[event.key];
    if (action === undefined || isComposing(event)) return;
    event.preventDefault();
    action();
  };
  return (
    <div role="search" className="flex flex-col gap-1.5 border-b border-line p-2">
      <div className="flex items-center gap-1">
        <IconButton icon={ArrowLeft} label={t('close')} onClick={onClose} />
        <SearchInput
          ref={field}
          label={t('text')}
          value={choice.text}
          maxLength={textMax}
          aria-invalid={reason !== null || undefined}
          aria-describedby={error === null ? undefined : errorId}
          onChange={(event) => onChange({ text: event.target.value })}
          onKeyDown={keys(onEnter)}
          className="grow"
        />
        <PatternToggles choice={choice} onChange={onChange} />
      </div>
      <div className="flex items-center gap-1 pl-8">
        <Input
          icon={FolderTree}
          mono
          aria-label={t('below')}
          aria-invalid={isBadPath || undefined}
          placeholder="/"
          value={choice.in ?? ''}
          onChange={(event) => onChange({ in: event.target.value })}
          onKeyDown={keys(onEnter)}
          className="grow"
        />
        {(['name', 'value'] as const).map((place) => (
          <Button
            key={place}
            tone="quiet"
            aria-pressed={choice[place]}
            onClick={() => onChange({ [place]: !choice[place] })}
            className={`!px-1.5 !text-xs ${toggleClass}`}
          >
            {t(`places.${place}`)}
          </Button>
        ))}
      </div>
      {replace !== null && <ReplaceRow choice={choice} onChange={onChange} replace={replace} keys={keys} />}
      {error !== null && (
        <p id={errorId} role="alert" className="pl-8 text-xs text-danger-text">
          {error}
        </p>
      )}
    </div>
  );
}

interface ReplaceRowProps extends Pick<SearchFormProps, 'choice' | 'onChange'> {
  readonly replace: NonNullable<SearchFormProps['replace']>;
  readonly keys: (enter: () => void) => (event: KeyboardEvent) => void;
}

function ReplaceRow({ choice, onChange, replace, keys }: ReplaceRowProps) {
  const t = useTranslations('search');
  const field = useRef<HTMLInputElement>(null);
  // An empty replacement removes the matches, so the results show that before it can be planned.
  const run = (): void => {
    if (choice.replace !== null) return replace.run();
    onChange({ replace: '' });
    field.current?.focus();
  };
  return (
    <div className="flex items-center gap-1 pl-8">
      <Input
        ref={field}
        icon={Replace}
        aria-label={t('replacement')}
        placeholder={t(choice.syntax === 'regex' ? 'replacementGroups' : 'replacement')}
        value={choice.replace ?? ''}
        maxLength={textMax}
        onChange={(event) => onChange({ replace: event.target.value })}
        onKeyDown={(event) => keys(run)(event)}
        className="grow"
      />
      <Button disabled={replace.count === 0} onClick={run}>
        {t('replace', { count: choice.replace === null ? 0 : replace.count })}
      </Button>
    </div>
  );
}

function PatternToggles({ choice, onChange }: Pick<SearchFormProps, 'choice' | 'onChange'>) {
  const t = useTranslations('search');
  return (
    <div className="flex gap-0.5">
      <IconButton
        icon={CaseSensitive}
        label={t('matchCase')}
        aria-pressed={choice.case}
        onClick={() => onChange({ case: !choice.case })}
        className={toggleClass}
      />
      {(['glob', 'regex'] as const).map((syntax) => (
        <IconButton
          key={syntax}
          icon={syntax === 'glob' ? Asterisk : Regex}
          label={t(syntax)}
          hint={syntax === 'glob' ? t('globHint') : undefined}
          aria-pressed={choice.syntax === syntax}
          onClick={() => onChange({ syntax: choice.syntax === syntax ? 'text' : syntax })}
          className={toggleClass}
        />
      ))}
    </div>
  );
}
