'use client';

import { useId, useState, type FormEvent, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import { isApiError } from '@/lib/api/errors';
import type { UserView } from '@/lib/api/users';
import { accountNameMax, hasPasswordLength, isAccountName } from '@/lib/api/account-rules';
import { useNewUser, useUserRemoval, useUserUpdate } from '@/lib/queries/users';
import { GroupsField, groupsIn, IssuedPasswordField } from './user-fields';

interface Closable {
  readonly onClose: () => void;
}
interface UserDialogProps extends Closable {
  readonly user: UserView;
}
interface KnownGroups {
  readonly knownGroups: readonly string[];
}

interface FormDialogProps extends Closable {
  readonly title: string;
  readonly description?: string;
  readonly confirm: string;
  readonly busy: boolean;
  readonly error: unknown;
  readonly onSubmit: () => void;
  readonly children: ReactNode;
}

function FormDialog(props: FormDialogProps) {
  const common = useTranslations('common');
  const id = useId();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    props.onSubmit();
  };
  return (
    <Dialog
      open
      size="small"
      onOpenChange={(open) => !open && props.onClose()}
      title={props.title}
      description={props.description}
      footer={
        <>
          <Button onClick={props.onClose}>{common('cancel')}</Button>
          <Button type="submit" form={id} tone="primary" busy={props.busy}>
            {props.confirm}
          </Button>
        </>
      }
    >
      <form id={id} onSubmit={submit} className="flex flex-col gap-4">
        {props.children}
        {props.error !== null && <ErrorNote error={props.error} />}
      </form>
    </Dialog>
  );
}

/** Returns the options of a mutation that reports its success and closes the dialog. */
function useClosingOptions(title: string, onClose: () => void) {
  const toast = useToast();
  return {
    onSuccess: (): void => {
      toast({ tone: 'good', title });
      onClose();
    },
  };
}

export function AddUserDialog({ knownGroups, onClose }: KnownGroups & Closable) {
  const t = useTranslations('settings.users');
  const creation = useNewUser();
  const [typedName, setName] = useState('');
  const [password, setPassword] = useState('');
  const [groups, setGroups] = useState('');
  const [isChecked, setChecked] = useState(false);
  const name = typedName.trim();
  const options = useClosingOptions(t('added', { name }), onClose);
  const exists = isApiError(creation.error, 'USER_EXISTS');
  const isTaken = exists && creation.variables?.name === name;
  const submit = (): void => {
    setChecked(true);
    if (isAccountName(name) && hasPasswordLength(password))
      creation.mutate({ name, password, groups: groupsIn(groups) }, options);
  };
  return (
    <FormDialog
      title={t('add')}
      confirm={t('add')}
      busy={creation.isPending}
      error={exists ? null : creation.error}
      onSubmit={submit}
      onClose={onClose}
    >
      <Field
        label={t('name')}
        error={isTaken ? t('nameTaken') : isChecked && !isAccountName(name) ? t('nameRule') : undefined}
      >
        <Input
          autoCapitalize="none"
          maxLength={accountNameMax}
          value={typedName}
          onChange={(event) => setName(event.target.value)}
        />
      </Field>
      <IssuedPasswordField value={password} onChange={setPassword} isChecked={isChecked} />
      <GroupsField value={groups} onChange={setGroups} known={knownGroups} />
    </FormDialog>
  );
}

export function GroupsDialog({ user, knownGroups, onClose }: UserDialogProps & KnownGroups) {
  const t = useTranslations('settings.users');
  const { name, isCaller } = user;
  const update = useUserUpdate(name);
  // The command line can assign a group with a comma in its name, which the field would split.
  const kept = user.groups.filter((group) => groupsIn(group)[0] !== group);
  const [groups, setGroups] = useState(user.groups.filter((group) => !kept.includes(group)).join(', '));
  const options = useClosingOptions(t('groupsSaved', { name }), onClose);
  return (
    <FormDialog
      title={t('titles.groups', { name })}
      description={isCaller ? undefined : t('groupsText')}
      confirm={t('saveGroups')}
      busy={update.isPending}
      error={update.error}
      onSubmit={() => update.mutate({ groups: [...groupsIn(groups), ...kept] }, options)}
      onClose={onClose}
    >
      <GroupsField value={groups} onChange={setGroups} known={knownGroups} />
    </FormDialog>
  );
}

export function ResetPasswordDialog({ user: { name }, onClose }: UserDialogProps) {
  const t = useTranslations('settings.users');
  const update = useUserUpdate(name);
  const [password, setPassword] = useState('');
  const [isChecked, setChecked] = useState(false);
  const options = useClosingOptions(t('wasReset', { name }), onClose);
  const submit = (): void => {
    setChecked(true);
    if (hasPasswordLength(password)) update.mutate({ password }, options);
  };
  return (
    <FormDialog
      title={t('titles.reset', { name })}
      description={t('resetText')}
      confirm={t('reset')}
      busy={update.isPending}
      error={update.error}
      onSubmit={submit}
      onClose={onClose}
    >
      <IssuedPasswordField value={password} onChange={setPassword} isChecked={isChecked} />
    </FormDialog>
  );
}

/** Disables an enabled user, or enables a disabled one. */
export function SwitchUserDialog({ user: { name, tokens, isDisabled }, onClose }: UserDialogProps) {
  const t = useTranslations(isDisabled ? 'settings.users.enable' : 'settings.users.disable');
  const update = useUserUpdate(name);
  const options = useClosingOptions(t('done', { name }), onClose);
  return (
    <AlertDialog
      open
      danger={!isDisabled}
      onOpenChange={(open) => !open && onClose()}
      title={t('title', { name })}
      confirm={t('confirm')}
      busy={update.isPending}
      onConfirm={() => update.mutate({ isDisabled: !isDisabled }, options)}
    >
      <p>{t('text', { tokens })}</p>
      {update.error !== null && <ErrorNote error={update.error} className="mt-2" />}
    </AlertDialog>
  );
}

export function RemoveUserDialog({ user: { name, tokens }, onClose }: UserDialogProps) {
  const t = useTranslations('settings.users');
  const removal = useUserRemoval();
  const options = useClosingOptions(t('removed', { name }), onClose);
  return (
    <AlertDialog
      open
      danger
      onOpenChange={(open) => !open && onClose()}
      title={t('removeTitle', { name })}
      confirm={t('remove')}
      busy={removal.isPending}
      onConfirm={() => removal.mutate(name, options)}
    >
      <p>{t('removeText', { tokens })}</p>
      {removal.error !== null && <ErrorNote error={removal.error} className="mt-2" />}
    </AlertDialog>
  );
}
