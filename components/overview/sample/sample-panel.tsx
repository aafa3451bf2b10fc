'use client';

import { useQuery } from '@tanstack/react-query';
import { FlaskConical } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useLocale } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import { useSampleClients, useStartSampleClients } from '@/lib/queries/sample-clients';
import { useRemoveSample } from '@/lib/queries/overview';
import { pagePaths, sampleTreePath } from '@/lib/queries/paths';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { useCluster } from '@/lib/queries/clusters';
import { commandListOf } from '@/lib/shell/changes';
import { Banner } from '../banner';
import { GuideButton } from '../guide-button';
import { SampleSkeleton } from '../overview-skeleton';
import { ClientList } from './client-list';
import { fill, loadTexts, type SampleTexts } from './texts';

export interface SamplePanelProps {
  readonly cluster: string;
  /** Only on the bundled ensemble does the sample have running clients. */
  readonly bundled: boolean;
  readonly onRemoved: () => void;
}

/** Shows the loaded sample: the activity of its clients, and a button to remove it. */
export function SamplePanel(props: SamplePanelProps) {
  const locale = useLocale();
  const { data: texts } = useQuery({
    queryKey: ['sampleTexts', locale],
    queryFn: () => loadTexts(locale),
    staleTime: Infinity,
  });
  if (texts === undefined) return <SampleSkeleton hasClients={props.bundled} />;
  const remove = <RemoveButton {...props} texts={texts} />;
  if (props.bundled)
    return (
      <Clients cluster={props.cluster} texts={texts}>
        <GuideButton cluster={props.cluster} />
        {remove}
      </Clients>
    );
  return (
    <Banner icon={FlaskConical} title={texts.treeTitle} text={fill(texts.treeText, { path: sampleTreePath })}>
      <OpenTree cluster={props.cluster} texts={texts} />
      {remove}
    </Banner>
  );
}

interface ClientsProps {
  readonly cluster: string;
  readonly texts: SampleTexts;
  readonly children: ReactNode;
}

function Clients({ cluster, texts, children }: ClientsProps) {
  const { data: status, isError } = useSampleClients(cluster);
  const start = useStartSampleClients(cluster);
  if (status === undefined) return isError ? null : <SampleSkeleton hasClients />;
  if (status.running)
    return (
      <ClientList cluster={cluster} texts={texts} actors={status.actors}>
        {children}
      </ClientList>
    );
  return (
    <Banner
      icon={FlaskConical}
      title={texts.stoppedTitle}
      text={fill(texts.treeText, { path: sampleTreePath })}
      error={start.error}
    >
      <Button tone="primary" busy={start.isPending} onClick={() => start.mutate()}>
        {texts.start}
      </Button>
      <OpenTree cluster={cluster} texts={texts} />
      {children}
    </Banner>
  );
}

function OpenTree({ cluster, texts }: Pick<ClientsProps, 'cluster' | 'texts'>) {
  return (
    <Link href={pagePaths.tree(cluster, sampleTreePath)} className={buttonClass()}>
      {texts.tree}
    </Link>
  );
}

function RemoveButton({
  cluster,
  bundled,
  onRemoved,
  texts,
}: SamplePanelProps & { readonly texts: SampleTexts }) {
  const toast = useToast();
  const sample = useRemoveSample(cluster, bundled);
  const view = useCluster(cluster);
  const [isConfirming, setConfirming] = useState(false);
  const remove = async () => {
    await sample.mutateAsync();
    setConfirming(false);
    toast({ tone: 'good', title: texts.removed });
    onRemoved();
  };
  return (
    <>
      <Button onClick={() => setConfirming(true)}>{texts.remove}</Button>
      <AlertDialog
        open={isConfirming}
        onOpenChange={setConfirming}
        title={texts.removeTitle}
        cluster={view}
        confirm={texts.remove}
        danger
        busy={sample.isPending}
        // The dialog shows the error.
        onConfirm={() => void remove().catch(() => undefined)}
      >
        {fill(texts.removeBody, { path: sampleTreePath })}
        <EquivalentCommands cluster={view} commands={() => commandListOf(['deleteall', sampleTreePath])} />
        {sample.error !== null && <ErrorNote error={sample.error} className="mt-3" />}
      </AlertDialog>
    </>
  );
}
