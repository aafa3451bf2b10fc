import { FittedPath } from './fitted-path';

/** The path of a change, with the znode's name in bold. */
export function ChangePath({ path }: { readonly path: string }) {
  return <FittedPath path={path} isNameBold />;
}
