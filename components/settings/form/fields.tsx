'use client';

import { ChevronRight } from 'lucide-react';
import { useState, type ComponentProps, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Field, Input, Textarea } from '@/components/ui/input';
import { Switch } from '@/components/ui/switch';
import type { TextKey } from './draft';
import type { FieldError } from './field-errors';
import type { FieldsState } from './use-cluster-form';

export interface FieldsProps {
  readonly form: FieldsState;
}

export function useFieldError(): (error: FieldError | undefined) => ReactNode {
  const t = useTranslations('settings.form.errors');
  return (error) =>
    error && (
      <span className="wrap-anywhere">
        {t(error.kind, { value: error.value ?? '' })}{' '}
        {error.suggestion !== undefined && t('suggestion', { value: error.suggestion })}
        {error.detail !== undefined && <span lang="en">{error.detail}</span>}
      </span>
    );
}

/** Keeps password managers from filling in the console's own login. */
export const secretInput = { type: 'password', autoComplete: 'new-password' } as const;

interface TextFieldProps extends FieldsProps, Omit<ComponentProps<typeof Input>, 'form' | 'name'> {
  readonly name: TextKey;
  readonly label: string;
  readonly help?: ReactNode;
  readonly multiline?: boolean;
}

export function TextField({
  form,
  name,
  label,
  help,
  multiline = false,
  placeholder,
  ...input
}: TextFieldProps) {
  const t = useTranslations('settings.form');
  const errorText = useFieldError();
  const control = {
    value: form.draft[name],
    placeholder: form.storedSecrets.includes(name) ? t('unchanged') : placeholder,
    onChange: (event: { readonly target: { readonly value: string } }) =>
      form.change({ [name]: event.target.value }),
  };
  return (
    <Field label={label} help={help} error={errorText(form.errors[name])} className="min-w-0">
      {multiline ? (
        <Textarea mono rows={3} {...control} />
      ) : (
        <Input autoCapitalize="none" {...input} {...control} />
      )}
    </Field>
  );
}

export const twoColumns = 'grid gap-3 sm:grid-cols-2';

interface OptionProps {
  readonly title: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly children: ReactNode;
}

/** A switch that shows its fields while it is on. */
export function Option({ title, isOn, onChange, children }: OptionProps) {
  return (
    <div className="border-t border-line px-3 py-1.5">
      <Switch checked={isOn} onChange={onChange}>
        {title}
      </Switch>
      {isOn && (
        <div role="group" aria-label={title} className="flex flex-col gap-3 pt-1 pb-2 sm:pl-9">
          {children}
        </div>
      )}
    </div>
  );
}

interface SectionProps {
  readonly title: string;
  readonly startsOpen: boolean;
  readonly hasError: boolean;
  readonly children: ReactNode;
}

/** A collapsed group of fields. An error in it opens it. */
export function Section({ title, startsOpen, hasError, children }: SectionProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  if (hasError && !isOpen) setOpen(true);
  return (
    <details
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
      className="group/section border-t border-line px-3 py-1.5"
    >
      <summary className="flex min-h-7 cursor-pointer list-none items-center gap-2">
        <span className="flex w-7 shrink-0 justify-center text-ink-3">
          <ChevronRight aria-hidden size={14} className="group-open/section:rotate-90" />
        </span>
        {title}
      </summary>
      <div className="flex flex-col gap-3 pt-1 pb-2 sm:pl-9">{children}</div>
    </details>
  );
}
