'use client';

import { KeyRound } from 'lucide-react';
import { useId, useState, type Ref } from 'react';
import { useTranslations } from 'use-intl';
import { TermSummary } from '@/components/terms/term';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import type { AclIdentity } from '@/lib/api/acl-change';
import { isScheme } from '@/lib/api/acl-rules';
import { identityError } from './change-form';
import { DigestDialog } from './digest-dialog';
import { IdentityInputs } from './entry-fields';

interface IdentityFieldProps {
  readonly cluster: string;
  readonly label: string;
  readonly identity: AclIdentity;
  /** Whether the identity is written to ACLs, and not only looked up. */
  readonly isNew: boolean;
  readonly suggestions: readonly AclIdentity[];
  /** The user whose password is asked for, unless the field names one. */
  readonly defaultUser?: string;
  readonly error?: string | undefined;
  readonly inputRef?: Ref<HTMLInputElement>;
  readonly onChange: (identity: AclIdentity) => void;
}

export function IdentityField(props: IdentityFieldProps) {
  const { cluster, label, identity, onChange } = props;
  const { scheme, id } = identity;
  const t = useTranslations('acl');
  const help = useId();
  const [isTyping, setTyping] = useState(false);
  const [asksPassword, setAsksPassword] = useState(false);
  const fault = id === '' ? null : identityError(identity, props.isNew);
  const message =
    props.error ?? (fault && (scheme === 'digest' ? t('change.digestHelp') : t(`faults.${fault}`)));
  const isError = message !== null && !isTyping;
  const about = isScheme(scheme) ? <TermSummary id={scheme} /> : t('otherScheme');
  return (
    <fieldset className="min-w-0">
      <legend className="mb-1 text-xs font-medium text-ink-2">{label}</legend>
      <div className="flex flex-wrap items-center gap-2">
        <IdentityInputs
          ref={props.inputRef}
          identity={identity}
          suggestions={props.suggestions}
          aria-describedby={help}
          aria-invalid={isError || undefined}
          onInput={() => setTyping(true)}
          onBlur={() => setTyping(false)}
          onChange={onChange}
        />
        {scheme === 'digest' && (
          <Button icon={KeyRound} onClick={() => setAsksPassword(true)}>
            {t('change.fromPassword')}
          </Button>
        )}
      </div>
      <p id={help} className={cx('mt-1 text-xs', isError ? 'text-danger-text' : 'text-ink-3')}>
        {message ?? (scheme === 'digest' ? t('change.digestHelp') : about)}
      </p>
      {asksPassword && (
        <DigestDialog
          cluster={cluster}
          initialUser={id.split(':')[0] || props.defaultUser}
          onClose={() => setAsksPassword(false)}
          onUse={(digest) => onChange({ scheme, id: digest })}
        />
      )}
    </fieldset>
  );
}
