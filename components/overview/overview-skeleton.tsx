import { Skeleton } from '@/components/ui/panel';

/** Has the same layout as the page: the verdict, the charts, and the members. */
export function OverviewSkeleton() {
  return (
    <div role="status" aria-busy className="flex flex-col gap-3">
      <Skeleton className="h-32.5" />
      <Skeleton className="h-43" />
      <Skeleton className="h-41" />
    </div>
  );
}

/** Reserves the height of the loaded sample's card, so that the page below it does not move. */
export function SampleSkeleton({ hasClients }: { readonly hasClients: boolean }) {
  return <Skeleton className={hasClients ? 'h-59.75' : 'h-16.5'} />;
}
