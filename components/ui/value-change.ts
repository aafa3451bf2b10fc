/** The props of a value diff. Null means no data. The page supplies the component, because it can import the editors. */
export interface ValueChangeProps {
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
  readonly beforeLabel: string;
  readonly afterLabel: string;
}
