'use client';

import { Eye, EyeOff } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { CopyButton } from '@/components/ui/values';
import { hasPasswordLength, passwordLengthMax, passwordLengthMin } from '@/lib/api/account-rules';

interface TextProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** 32 characters that are hard to confuse, so that each random byte selects one without bias. */
const alphabet = 'abcdefghijkmnpqrstuvwxyz23456789';

const randomPassword = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(20)), (byte) => alphabet[byte % alphabet.length]).join('');

/** A password for another user. It can be generated, shown and copied, because it has to be passed on. */
export function IssuedPasswordField({
  value,
  onChange,
  isChecked,
}: TextProps & { readonly isChecked: boolean }) {
  const t = useTranslations('settings.users');
  const [isShown, setShown] = useState(false);
  const rule = t('passwordRule', { min: passwordLengthMin });
  const generate = (): void => {
    onChange(randomPassword());
    setShown(true);
  };
  return (
    <div className="flex items-start gap-1">
      <Field
        label={t('password')}
        help={rule}
        error={isChecked && !hasPasswordLength(value) ? rule : undefined}
        className="min-w-0 grow"
      >
        <Input
          mono
          type={isShown ? 'text' : 'password'}
          autoComplete="new-password"
          maxLength={passwordLengthMax}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      </Field>
      <span className="mt-5 flex items-center gap-1">
        <IconButton
          icon={isShown ? EyeOff : Eye}
          label={t(isShown ? 'hidePassword' : 'showPassword')}
          onClick={() => setShown(!isShown)}
        />
        <CopyButton text={value} what={t('passwordToCopy')} />
        <Button onClick={generate}>{t('generate')}</Button>
      </span>
    </div>
  );
}

export const groupsIn = (text: string): string[] =>
  text
    .split(/[,，]/)
    .map((group) => group.trim())
    .filter((group) => group !== '');

const offeredGroupsMax = 30;

export function GroupsField({ value, onChange, known }: TextProps & { readonly known: readonly string[] }) {
  const t = useTranslations('settings.users');
  const chosen = groupsIn(value);
  const toggle = (group: string): void =>
    onChange(
      (chosen.includes(group) ? chosen.filter((one) => one !== group) : [...chosen, group]).join(', '),
    );
  const offered = known.filter((group) => groupsIn(group).length === 1).slice(0, offeredGroupsMax);
  return (
    <div className="flex flex-col gap-2">
      <Field label={t('groups')} help={t('groupsHelp')}>
        <Input value={value} onChange={(event) => onChange(event.target.value)} />
      </Field>
      {offered.length > 0 && (
        <div role="group" aria-label={t('groupsInRoles')} className="flex flex-wrap items-center gap-1">
          <span aria-hidden className="mr-1 text-xs text-ink-3">
            {t('groupsInRoles')}
          </span>
          {offered.map((group) => (
            <Button
              key={group}
              aria-pressed={chosen.includes(group)}
              onClick={() => toggle(group)}
              className="!h-6 max-w-full !px-2 !text-xs aria-pressed:border-accent-text aria-pressed:!bg-selected"
            >
              <span className="truncate">{group}</span>
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
