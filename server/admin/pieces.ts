const pieceCharsMin = 16 << 10;

/** Lazily joins the parts of a reply into chunks of at least 16 K characters, so the caller can apply backpressure. */
export function* inPieces(parts: Iterable<string>): Generator<string, void, void> {
  let piece = '';
  for (const part of parts) {
    piece += part;
    if (piece.length < pieceCharsMin) continue;
    yield piece;
    piece = '';
  }
  if (piece !== '') yield piece;
}
