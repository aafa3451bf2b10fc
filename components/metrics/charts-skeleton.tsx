import { Skeleton } from '@/components/ui/panel';

export const chartColumns = 'grid gap-3 md:grid-cols-2 xl:grid-cols-3';

export function ChartsSkeleton() {
  return (
    <div role="status" aria-busy className={chartColumns}>
      {Array.from({ length: 9 }, (_, index) => (
        <Skeleton key={index} className="h-66" />
      ))}
    </div>
  );
}
