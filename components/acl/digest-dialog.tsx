'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { useDigest } from '@/lib/queries/znodes';

export interface DigestDialogProps {
  readonly cluster: string;
  readonly initialUser?: string;
  /** Whether the digest becomes a new entry of the ACL. Otherwise it fills a field. */
  readonly addsEntry?: boolean;
  readonly onClose: () => void;
  readonly onUse: (id: string, password: string) => void;
}

export function DigestDialog({
  cluster,
  initialUser = '',
  addsEntry = false,
  onClose,
  onUse,
}: DigestDialogProps) {
  const t = useTranslations('acl.digest');
  const common = useTranslations('common');
  const [user, setUser] = useState(initialUser);
  const [password, setPassword] = useState('');
  const first = useRef<HTMLInputElement>(null);
  const digest = useDigest(cluster);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    const onSuccess = ({ id }: { readonly id: string }): void => {
      onClose();
      onUse(id, password);
    };
    digest.mutate({ user, password }, { onSuccess });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      size="small"
      title={t(addsEntry ? 'addTitle' : 'title')}
      description={t(addsEntry ? 'addDescription' : 'description')}
      initialFocus={first}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button
            type="submit"
            form="digest"
            tone="primary"
            busy={digest.isPending}
            disabled={user === '' || user.includes(':')}
          >
            {t(addsEntry ? 'add' : 'use')}
          </Button>
        </>
      }
    >
      <form id="digest" onSubmit={submit} className="flex flex-col gap-3">
        <Field label={t('user')}>
          <Input ref={first} mono value={user} onChange={(event) => setUser(event.target.value)} />
        </Field>
        <Field label={t('password')}>
          <Input
            type="password"
            autoComplete="new-password"
            value={password}
            onChange={(event) => setPassword(event.target.value)}
          />
        </Field>
        {digest.error !== null && <ErrorNote error={digest.error} />}
      </form>
    </Dialog>
  );
}
