import type { Encoding } from '@/lib/base/encodings';

/** The props of a value diff. Null means no data. The page supplies the component, because it can import the editors. */
export interface ValueChangeProps {
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
  readonly beforeLabel: string;
  readonly afterLabel: string;
  /** The encoding that is declared for the value. */
  readonly encoding?: Encoding;
  /** Only if the old value is in another place, with its own declaration. */
  readonly beforeEncoding?: Encoding;
}
