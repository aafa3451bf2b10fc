/** The Prometheus text format (version 0.0.4). */

type Labels = Readonly<Record<string, string>>;
/** The labels may be formatted already. */
export type Sample = readonly [Labels | string, number | null, suffix?: string];

const escaped = (value: string): string =>
  /[\\"\n]/.test(value)
    ? value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n')
    : value;

export function labelText(labels: Labels | string): string {
  if (typeof labels === 'string') return labels;
  let text = '';
  for (const name in labels) text += `${text === '' ? '{' : ','}${name}="${escaped(labels[name]!)}"`;
  return text === '' ? '' : `${text}}`;
}

/** Returns the lines of one metric, without the samples whose value is null. */
export function family(
  name: string,
  type: 'counter' | 'gauge' | 'histogram',
  help: string,
  samples: readonly Sample[],
): string[] {
  const lines: string[] = [];
  for (const [labels, value, suffix = ''] of samples)
    if (value !== null) lines.push(`${name}${suffix}${labelText(labels)} ${value}`);
  return lines.length === 0 ? [] : [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines];
}
