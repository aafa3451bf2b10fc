import type { Shape } from '../open-value';

/** A position in a text and the screen offset of its line. Editing starts there without moving the line. */
export interface CaretPosition {
  /** 1-based. */
  readonly line: number;
  /** 0-based. */
  readonly column: number;
  /** Pixels from the top of the view to the line's text. */
  readonly top: number;
}

/** Whether the editor has a fold gutter for the shape. The reader reserves the same space. */
export function hasFolds(shape: Shape): boolean {
  return shape === 'json' || shape === 'xml';
}
