import { Skeleton } from '@/components/ui/panel';

/** The picture and the charts share a row on a wide screen. Without a picture, the charts fill it. */
export const liveRowClass = 'grid gap-3 lg:grid-cols-[minmax(0,5fr)_minmax(0,6fr)] lg:*:only:col-span-2';

/** Has the same layout as the page: the verdict, the picture beside the charts, and the members. */
export function OverviewSkeleton() {
  return (
    <div role="status" aria-busy className="flex flex-col gap-3">
      <Skeleton className="h-32.5" />
      <Skeleton className="h-97" />
      <Skeleton className="h-41" />
    </div>
  );
}

/** Reserves the height of the loaded sample's card, so that the members below it do not move. */
export function SampleSkeleton({ hasClients }: { readonly hasClients: boolean }) {
  return <Skeleton className={hasClients ? 'h-59.75' : 'h-16.5'} />;
}
