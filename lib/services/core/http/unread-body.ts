/**
 * Next neither reads nor cancels the body for HEAD, or for a client that has left. Its file would stay open, and Node
 * throws if it collects one.
 */
export function withoutUnreadBody({ method, signal }: Request, response: Response): Response {
  const { body } = response;
  if (body === null) return response;
  // This fails if Next has begun to read, and Next then cancels the body itself.
  const cancel = (): void => void body.cancel().catch(() => undefined);
  if (method !== 'HEAD' && !signal.aborted) {
    signal.addEventListener('abort', cancel);
    return response;
  }
  cancel();
  return new Response(null, response);
}
