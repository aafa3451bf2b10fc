'use client';

import { useMemo, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { Skeleton } from '@/components/ui/panel';
import { useReadablePath } from '@/components/ui/readable-path';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ProtobufResponse } from '@/lib/api/protobuf';
import { ancestorPaths } from '@/lib/protocol/path';
import { useChangeProtobuf, useProtobuf } from '@/lib/queries/protobuf';
import { fromBase64 } from '@/lib/data/values/bytes';
import { ruleFinder } from '@/lib/data/values/path-rules';
import { openSchemas, schemaOf } from '@/lib/data/values/proto/schemas';
import { MessageFiles } from './message-files';

export interface ProtobufDialogProps {
  readonly cluster: string;
  readonly path: string;
  /** The value's unpacked bytes. */
  readonly bytes: Uint8Array;
  readonly onClose: () => void;
  /** Called after the message of a path was set or removed. */
  readonly onSaved: () => void;
}

export default function ProtobufDialog(props: ProtobufDialogProps) {
  const t = useTranslations('protobuf');
  const common = useTranslations('common');
  const query = useProtobuf(props.cluster);
  if (query.data !== undefined) return <Editor {...props} known={query.data} />;
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && props.onClose()}
      title={t('title')}
      footer={<Button onClick={props.onClose}>{common('close')}</Button>}
    >
      {query.error === null ? (
        <Skeleton className="h-40" />
      ) : (
        <ErrorNote error={query.error} onRetry={() => void query.refetch()} />
      )}
    </Dialog>
  );
}

function Editor(props: ProtobufDialogProps & { readonly known: ProtobufResponse }) {
  const { cluster, path, bytes, known, onClose, onSaved } = props;
  const t = useTranslations('protobuf');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const toast = useToast();
  const change = useChangeProtobuf(cluster);
  const rule = ruleFinder(known.paths)(path);
  const messages = useMemo(() => known.files.flatMap((file) => file.messages).sort(), [known]);
  const [chosen, setChosen] = useState<string | null>(null);
  const message = chosen ?? rule?.message ?? (messages.length === 1 ? messages[0]! : '');
  const scopes = pathAndAncestors(path);
  const [place, setScope] = useState(rule !== null && scopes.includes(rule.path) ? rule.path : scopes[1]!);
  const isKnown = messages.includes(message);
  const save = (next: string | null, at: string): void =>
    change.mutate(
      { set: { path: at, message: next } },
      {
        onSuccess: () => {
          toast({
            tone: 'good',
            title:
              next === null
                ? t('ended', { path: readable(at) })
                : t('saved', { path: readable(at), message }),
          });
          onSaved();
          onClose();
        },
      },
    );
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && !change.isPending && onClose()}
      title={t('title')}
      description={t('description')}
      footer={
        <>
          {rule !== null && !rule.isConfigured && (
            <Button disabled={change.isPending} onClick={() => save(null, rule.path)}>
              {t('end', { path: readable(rule.path) })}
            </Button>
          )}
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="protobuf" tone="primary" busy={change.isPending} disabled={!isKnown}>
            {t('save')}
          </Button>
        </>
      }
    >
      <form
        id="protobuf"
        className="flex flex-col gap-4"
        onSubmit={(event: FormEvent) => {
          event.preventDefault();
          if (isKnown) save(message, place);
        }}
      >
        <MessageFiles files={known.files} change={change} />
        {messages.length > 0 && (
          <>
            <Choice
              messages={messages}
              message={message}
              onMessage={setChosen}
              scopes={scopes}
              place={place}
              onScope={setScope}
            />
            {isKnown && <Preview set={known.set} message={message} bytes={bytes} />}
          </>
        )}
      </form>
    </Dialog>
  );
}

interface ChoiceProps {
  readonly messages: readonly string[];
  readonly message: string;
  readonly onMessage: (message: string) => void;
  readonly scopes: readonly string[];
  readonly place: string;
  readonly onScope: (place: string) => void;
}

function Choice({ messages, message, onMessage, scopes, place, onScope }: ChoiceProps) {
  const t = useTranslations('protobuf');
  return (
    <div className="grid gap-3 sm:grid-cols-2">
      <Field
        label={t('message')}
        error={message !== '' && !messages.includes(message) ? t('unknown') : undefined}
        help={t('messageHelp', { count: messages.length })}
      >
        <Input
          mono
          list="protobuf-messages"
          value={message}
          onChange={(event) => onMessage(event.target.value.trim())}
        />
      </Field>
      <datalist id="protobuf-messages">
        {messages.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <Field label={t('place')} help={t('placeHelp')}>
        <Select
          mono
          value={place}
          onChange={onScope}
          options={scopes.map((one) => ({ value: one, label: one }))}
        />
      </Field>
    </div>
  );
}

/** Returns the path and its ancestors, nearest first. The result has at least two items. */
function pathAndAncestors(path: string): string[] {
  return path === '/' ? ['/', '/'] : [path, ...ancestorPaths(path).reverse()];
}

/** Previews the current value as the selected message, before anything is saved. */
function Preview({ set, message, bytes }: { set: string; message: string; bytes: Uint8Array }) {
  const t = useTranslations('protobuf');
  const registry = useMemo(() => openSchemas(fromBase64(set)), [set]);
  const text = useMemo(() => schemaOf(registry, message)?.read(bytes) ?? null, [registry, message, bytes]);
  return (
    <section aria-label={t('preview')}>
      <h3 className="mb-1 text-xs font-medium text-ink-2">{t('preview')}</h3>
      {text === null ? (
        <p className="text-sm text-warn-text">{t('noFit', { message })}</p>
      ) : (
        <pre
          tabIndex={0}
          className="max-h-56 overflow-auto rounded-base border border-line bg-sunken p-2 font-mono text-xs"
        >
          {text.length > 4_000 ? `${text.slice(0, 4_000)}…` : text}
        </pre>
      )}
    </section>
  );
}
