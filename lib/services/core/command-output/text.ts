/** Helpers for the parsers in this folder. Output comes from members, so its shape is never trusted. */

/** Splits output into lines. Drops the last line of truncated output, because it may be incomplete. */
export function wholeLines(text: string, truncated: boolean): string[] {
  const lines = text.split('\n').map((line) => line.replace(/\r$/, ''));
  return truncated ? lines.slice(0, -1) : lines;
}

/** Parses a session id written as `0x…` or as a signed 64-bit decimal. Returns null for anything else. */
export function sessionIdOf(value: unknown): bigint | null {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return BigInt.asUintN(64, BigInt(value));
  if (typeof value !== 'string' || !/^(0x[0-9a-f]{1,16}|-?\d{1,20})$/i.test(value)) return null;
  return BigInt.asUintN(64, BigInt(value));
}

export function parseCount(value: unknown): number | null {
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  if (value === '') return null;
  const count = Number(value);
  return Number.isFinite(count) ? count : null;
}

export function recordOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Record<string, unknown>)
    : {};
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? (value as unknown[]) : [];
}
