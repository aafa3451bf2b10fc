import { Unknown } from './values';
import { VisibleText } from './visible-text';

/** Cells shared by the journal table and the job list, which show who did what to which znode, and why. */

export interface OpenCellProps {
  readonly children: string;
  /** The accessible name, which also distinguishes this row from the others. */
  readonly label: string;
  readonly onOpen: () => void;
}

export function OpenCell({ children, label, onOpen }: OpenCellProps) {
  return (
    <button type="button" aria-label={label} onClick={onOpen} className="link font-medium">
      {children}
    </button>
  );
}

export function PathCell({ path }: { readonly path: string }) {
  return (
    <span className="font-mono text-xs wrap-anywhere">
      <VisibleText text={path} />
    </span>
  );
}

export interface WhoCellProps {
  readonly name: string | null;
  readonly address: string | null;
}

/** Shows the user's name if known, with the IP address on hover, or else only the address. */
export function WhoCell({ name, address }: WhoCellProps) {
  if (name !== null) return <span title={address ?? undefined}>{name}</span>;
  return address === null ? <Unknown /> : <span className="font-mono text-xs">{address}</span>;
}

export function ReasonCell({ reason }: { readonly reason: string | null }) {
  return reason === null ? <Unknown /> : <span className="break-words">{reason}</span>;
}
