/** The message is a clause without a full stop, such as `its checksum differs`. */
export class BackupError extends Error {
  override readonly name = 'BackupError';

  constructor(
    message: string,
    readonly line?: number,
  ) {
    super(message);
  }
}
