'use client';

import { Copy } from 'lucide-react';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import { copyText } from '@/components/ui/values';
import type { SampleRole } from '@/lib/api/sample';
import { useSampleClientSource } from '@/lib/queries/sample-clients';
import { fill, type SampleTexts } from './texts';

export interface ProgramDialogProps {
  readonly cluster: string;
  readonly texts: SampleTexts;
  readonly role: SampleRole;
  /** The clients that run the program. */
  readonly names: readonly string[];
  readonly onClose: () => void;
}

/** Shows the source code of one role. It comes from the installation, so it needs no internet access. */
export function ProgramDialog({ cluster, texts, role, names, onClose }: ProgramDialogProps) {
  const toast = useToast();
  const source = useSampleClientSource(cluster, role);
  const { data } = source;
  const title = fill(texts.programOf, { subject: texts.subjects[role] });
  const copy = async (text: string): Promise<void> => {
    if (await copyText(text)) toast({ tone: 'good', title: texts.copied });
  };
  return (
    <Dialog
      open
      onOpenChange={onClose}
      size="large"
      title={title}
      description={fill(texts.programNote, { names: names.join(texts.and) })}
      footer={
        <Button icon={Copy} disabled={data === undefined} onClick={() => void copy(data?.text ?? '')}>
          {texts.copyProgram}
        </Button>
      }
    >
      {source.error !== null && <ErrorNote error={source.error} onRetry={() => void source.refetch()} />}
      {data === undefined ? (
        source.error === null && <Skeleton className="h-72" />
      ) : (
        <pre
          tabIndex={0}
          role="region"
          aria-label={title}
          className="max-h-[60dvh] overflow-auto rounded-base bg-sunken p-3 font-mono text-xs"
        >
          {data.text}
        </pre>
      )}
    </Dialog>
  );
}
