import { commands } from '@/lib/shell/grammar';

export const historyMax = 200;

const hasValue = /^(create|set|setAcl|addauth)$/;

/** Serializes only the lines that cannot contain a value or password. A mistyped command may contain anything. */
export function storedHistory(lines: readonly string[]): string {
  const isStored = (line: string): boolean => {
    const [name = ''] = line.split(/\s/, 1);
    return commands.has(name) && !hasValue.test(name) && line.length <= 2_000 && !line.includes('\n');
  };
  return JSON.stringify(lines.filter(isStored));
}

export function parseHistory(text: string | null): readonly string[] {
  try {
    return (JSON.parse(text ?? '[]') as unknown[])
      .filter((line) => typeof line === 'string')
      .slice(-historyMax);
  } catch {
    return [];
  }
}
