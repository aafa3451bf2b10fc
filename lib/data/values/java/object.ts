import { joinByteArrays } from '../bytes';
import type { Plain } from '../plain';
import { textsIn } from './blocks';

/** The data of one class in an object's hierarchy. Superclasses come first. */
export interface JavaClassData {
  readonly name: string;
  readonly fields: ReadonlyMap<string, Plain>;
  /** The output of the class's custom write method. */
  readonly own: readonly Part[];
}

/** Raw block data from a custom write method, as opposed to a byte array. Java splits it into chunks of 1024 bytes. */
export class Block {
  private readonly pieces: Uint8Array[] = [];

  add(piece: Uint8Array): this {
    this.pieces.push(piece);
    return this;
  }

  get bytes(): Uint8Array {
    return joinByteArrays(this.pieces);
  }
}

export type Part = Plain | Block;

/** Interprets custom data as far as that is possible without the class. */
export function shownPart(part: Part): Plain {
  return part instanceof Block ? textsIn(part.bytes) : part;
}

/** A value that is referenced again is repeated only if it has at most this many parts. */
const repeatedPartsMax = 50;

export function isShort(value: Plain): boolean {
  let left = repeatedPartsMax;
  const count = (one: Plain): void => {
    left -= 1;
    if (left < 0) return;
    if (one instanceof Map) for (const part of (one as ReadonlyMap<string, Plain>).values()) count(part);
    else if (Array.isArray(one)) for (const part of one as readonly Plain[]) count(part);
    else if (one instanceof Uint8Array) left -= Math.ceil(one.length / 32);
  };
  count(value);
  return left >= 0;
}
