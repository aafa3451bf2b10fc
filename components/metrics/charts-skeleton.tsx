import { Skeleton } from '@/components/ui/panel';

/** At most three columns, and as many as the width allows. */
export const chartColumns =
  'grid grid-flow-dense grid-cols-[repeat(auto-fill,minmax(max(236px,30%),1fr))] gap-3';
/** The height of the latency chart leaves room for one row below it. */
export const mainHeight = 'col-span-full h-[clamp(200px,100dvh-330px,480px)] max-sm:h-80';

export function ChartsSkeleton() {
  return (
    <div role="status" aria-busy className={chartColumns}>
      {Array.from({ length: 7 }, (_, index) => (
        <Skeleton key={index} className={index === 0 ? mainHeight : 'h-48'} />
      ))}
    </div>
  );
}
