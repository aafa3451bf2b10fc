import { ReadablePath } from './readable-path';

/** The full path that a dialog changes. The dialog's frame names the cluster. */
export function ChangeTargetNote({ path }: { readonly path: string }) {
  return (
    <span className="block font-mono text-xs leading-5 text-ink wrap-anywhere">
      <ReadablePath path={path} />
    </span>
  );
}
