import { joined } from '../bytes';
import type { Plain } from '../plain';
import { textsIn } from './blocks';

/** What one class of an object's line declares and writes; the first parent comes first. */
export interface Level {
  readonly name: string;
  readonly fields: ReadonlyMap<string, Plain>;
  /** What the class wrote by its own method. */
  readonly own: readonly Part[];
}

/** Bytes that a class wrote by itself, unlike an array of bytes, which is a value. Java cuts them into pieces of 1024. */
export class Block {
  private readonly pieces: Uint8Array[] = [];

  add(piece: Uint8Array): this {
    this.pieces.push(piece);
    return this;
  }

  get bytes(): Uint8Array {
    return joined(this.pieces);
  }
}

export type Part = Plain | Block;

/** What a class wrote, as far as anyone can tell without the class. */
export function shownPart(part: Part): Plain {
  return part instanceof Block ? textsIn(part.bytes) : part;
}

/** A value that another object holds once more is shown again if it is short. */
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
