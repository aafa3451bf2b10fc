import { Skeleton } from '@/components/ui/panel';

/** The picture and the charts share a row on a wide screen. */
export const liveRowClass = 'grid gap-3 lg:grid-cols-[minmax(0,5fr)_minmax(0,6fr)]';

/** Has the same layout as the page: the verdict, the picture beside the charts, and the members. */
export function OverviewSkeleton() {
  return (
    <div role="status" aria-busy className="flex flex-col gap-3">
      <Skeleton className="h-13.5" />
      <div className={liveRowClass}>
        <Skeleton className="h-97" />
        <Skeleton className="h-97" />
      </div>
      <Skeleton className="h-41" />
    </div>
  );
}
