import type { PlotLine } from './chart-data';

export function Swatch({ look }: { readonly look: Pick<PlotLine, 'color' | 'dash'> }) {
  return (
    <svg aria-hidden width={12} height={4} className="shrink-0">
      <line x1={0} x2={12} y1={2} y2={2} stroke={look.color} strokeWidth={3} strokeDasharray={look.dash} />
    </svg>
  );
}
