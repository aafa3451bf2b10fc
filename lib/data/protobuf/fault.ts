/** Says why a protobuf file cannot be used, and where the error is. */
export interface ProtoFault {
  readonly file: string;
  /** Null if the error is about the whole file. */
  readonly line: number | null;
  readonly reason: string;
}

export function faultText({ file, line, reason }: ProtoFault): string {
  return `${file}${line === null ? '' : `, line ${line}`}: ${reason}`;
}
