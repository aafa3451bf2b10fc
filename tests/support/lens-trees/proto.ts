/** Encodes a protobuf message from values by field number: strings, numbers and nested messages. */
export type Part = string | number | boolean | Uint8Array;

function varint(value: number): number[] {
  const bytes: number[] = [];
  let left = value;
  while (left >= 128) {
    bytes.push((left % 128) + 128);
    left = Math.floor(left / 128);
  }
  return [...bytes, left];
}

export function proto(fields: Readonly<Record<number, Part>>): Uint8Array {
  const bytes = Object.entries(fields).flatMap(([number, value]) => {
    const tag = Number(number) << 3;
    if (typeof value === 'number' || typeof value === 'boolean') return [tag, ...varint(Number(value))];
    const inner = typeof value === 'string' ? new TextEncoder().encode(value) : value;
    return [tag | 2, ...varint(inner.length), ...inner];
  });
  return new Uint8Array(bytes);
}

/** An HBase value as ZKMetadata.java writes it: the writer's id, `PBUF`, then the message. */
export function hbaseValue(fields: Readonly<Record<number, Part>>): Uint8Array {
  const writer = new TextEncoder().encode('regionserver:16020\u0000abcdefg');
  const length = [0, 0, 0, writer.length];
  return new Uint8Array([0xff, ...length, ...writer, ...new TextEncoder().encode('PBUF'), ...proto(fields)]);
}
