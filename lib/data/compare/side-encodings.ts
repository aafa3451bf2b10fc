import type { Encoding } from '@/lib/base/encodings';
import { encodingFinder, type Declaration } from '@/lib/data/values/encodings';
import { readsAsUtf8 } from '@/lib/data/values/reads-as-utf8';
import { absolutePath } from '@/lib/protocol/path';

/** The encodings of the two sides of a comparison. Pure. */

export interface SideDeclarations {
  /** The path of the side's root, as the declarations name it. */
  readonly root: string;
  readonly declarations: readonly Declaration[];
}

/** Null for stored bytes of unknown origin, which are read like those of the other side. */
export type DeclaredSides = Readonly<Record<'left' | 'right', SideDeclarations | null>>;

export type PairEncodings = Readonly<Record<'left' | 'right', Encoding>>;

const bothUtf8: PairEncodings = { left: 'utf-8', right: 'utf-8' };

export const hasDeclarations = (sides: DeclaredSides | undefined): boolean =>
  [sides?.left, sides?.right].some((side) => side && side.declarations.length > 0);

/** Takes paths that are relative to the roots. */
export function pairEncodingsOf(sides: DeclaredSides | undefined): (path: string) => PairEncodings {
  if (sides === undefined || !hasDeclarations(sides)) return () => bothUtf8;
  const finderOf = ({ root, declarations }: SideDeclarations) => {
    const encodingAt = encodingFinder(declarations);
    return (path: string): Encoding => encodingAt(absolutePath(root, path));
  };
  const left = finderOf((sides.left ?? sides.right)!);
  const right = finderOf((sides.right ?? sides.left)!);
  return (path) => ({ left: left(path), right: right(path) });
}

export const readAsUtf8 = (left: Uint8Array, right: Uint8Array, encodings: PairEncodings): boolean =>
  readsAsUtf8(left, encodings.left) && readsAsUtf8(right, encodings.right);

/** Whether these bytes mean the same on both sides. */
export const needsNoConversion = (data: Uint8Array, encodings: PairEncodings): boolean =>
  encodings.left === encodings.right || readAsUtf8(data, data, encodings);
