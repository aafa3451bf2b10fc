/** For these failures of a synchronous `rm`, Node gives an empty code, and only the system's text in the message. */
const codesOfTexts: readonly (readonly [text: string, code: string])[] = [
  ['Read-only file system', 'EROFS'],
  ['No space left on device', 'ENOSPC'],
  ['Disk quota exceeded', 'EDQUOT'],
  ['Input/output error', 'EIO'],
  ['Stale file handle', 'ESTALE'],
];

interface SystemError {
  readonly code?: unknown;
  readonly syscall?: unknown;
  readonly message?: unknown;
}

/** Returns the code of a failed call, such as `EROFS`, or an empty text if it has none. */
export function systemCodeOf(error: unknown): string {
  const { code, syscall, message } = (error ?? {}) as SystemError;
  if (typeof code === 'string' && code !== '') return code;
  if (syscall !== 'rm') return '';
  // The path follows, and may contain any text.
  const [reason = ''] = String(message).split(" '");
  return codesOfTexts.find(([text]) => reason.endsWith(text))?.[1] ?? '';
}
