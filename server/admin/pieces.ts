const pieceCharsMin = 16 << 10;

/**
 * Joins the parts of a reply lazily into chunks of at least 16 K characters. The caller requests the next chunk when
 * the socket has room.
 */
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
