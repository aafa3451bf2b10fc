/** The product's mark: a Z that joins three members. public/icon.svg has the same drawing. */
const stroke = 'M9.5 10h13l-13 12h13';
const members = [
  [9.5, 10],
  [16, 16],
  [22.5, 22],
] as const;

export function Logo({ size = 20 }: { readonly size?: number }) {
  return (
    <svg aria-hidden width={size} height={size} viewBox="0 0 32 32" className="shrink-0">
      <rect width="32" height="32" rx="8" fill="var(--accent)" />
      <path d={stroke} fill="none" stroke="var(--accent-ink)" strokeWidth="2.4" strokeLinejoin="round" />
      {members.map(([x, y]) => (
        <circle key={x} cx={x} cy={y} r="2.9" fill="var(--accent-ink)" />
      ))}
    </svg>
  );
}

/** Returns the mark on another background, as the URL of a favicon. */
export function logoUrl(background: string): string {
  const dots = members.map(([x, y]) => `<circle cx="${x}" cy="${y}" r="2.9" fill="#fff"/>`).join('');
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><rect width="32" height="32" rx="8" fill="${background}"/><path d="${stroke}" fill="none" stroke="#fff" stroke-width="2.4" stroke-linejoin="round"/>${dots}</svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}

export const iconUrl = logoUrl('#3350c4');
