/** Why a file with protobuf messages cannot be used, and where. */
export interface ProtoFault {
  readonly file: string;
  /** Null where it concerns the whole file. */
  readonly line: number | null;
  readonly reason: string;
}

export function faultText({ file, line, reason }: ProtoFault): string {
  return `${file}${line === null ? '' : `, line ${line}`}: ${reason}`;
}
