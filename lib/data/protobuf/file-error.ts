export interface ProtoFileError {
  readonly file: string;
  /** Null if the error is about the whole file. */
  readonly line: number | null;
  readonly reason: string;
}

export function protoErrorText({ file, line, reason }: ProtoFileError): string {
  return `${file}${line === null ? '' : `, line ${line}`}: ${reason}`;
}
