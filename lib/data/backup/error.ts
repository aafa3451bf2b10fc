/** Why a file cannot be read as what it should be; a sentence without its end, such as `its checksum differs`. */
export class BackupError extends Error {
  override readonly name = 'BackupError';

  constructor(
    message: string,
    readonly line?: number,
  ) {
    super(message);
  }
}
