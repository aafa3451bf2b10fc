import { cx } from '@/components/ui/cx';

/** One segment per member. The text next to it gives the same numbers. */
export function StepBar({ done, steps }: { readonly done: number; readonly steps: number }) {
  return (
    <span aria-hidden className="flex w-28 shrink-0 gap-0.5">
      {Array.from({ length: steps }, (_, index) => (
        <span
          key={index}
          className={cx(
            'h-1.5 grow rounded-full',
            index < done
              ? 'bg-accent-text'
              : index === done
                ? 'animate-pulse bg-accent-text/50'
                : 'bg-line-strong',
          )}
        />
      ))}
    </span>
  );
}
