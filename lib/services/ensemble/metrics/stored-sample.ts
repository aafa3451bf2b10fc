import { z } from 'zod';
import { counters, findings, gauges, ownCounters } from '@/lib/api/measures';
import { parseStored } from '@/lib/base/stored-json';
import type { Sample } from './fields';

/**
 * A stored sample is a JSON array with each value at its field's fixed index, and null for absent values. Older
 * consoles wrote an object keyed by name.
 */
const indexes: readonly (readonly [field: string, place: number])[] = [
  ...Object.entries({ ...gauges, ...counters, ...findings, ...ownCounters }).map(
    ([field, { place }]) => [field, place] as const,
  ),
  ['countedAt', 20],
  ['switchedAt', 45],
];
export const storedFields = [...indexes]
  .sort(([, left], [, right]) => left - right)
  .map(([field]) => field as keyof Sample);

const figure = z.number().nullable();
const storedValues = z.union([z.array(figure), z.record(z.string(), figure)]);

/** Values are rounded to three decimals. */
const digits = 1_000;

export function storedText(sample: Sample): string {
  const values = storedFields.map((field) => {
    const value = sample[field];
    return value === undefined ? null : Math.round(value * digits) / digits;
  });
  return JSON.stringify(values.slice(0, values.findLastIndex((value) => value !== null) + 1));
}

/** Avoids the slow schema, because a roll-up reads thousands of samples. It is used only for old rows and for errors. */
function valuesOf(text: string): z.output<typeof storedValues> {
  try {
    const values = JSON.parse(text) as unknown;
    if (Array.isArray(values) && values.every((value) => value === null || typeof value === 'number'))
      return values;
  } catch {
    // Reported below.
  }
  return parseStored(storedValues, text, 'sample');
}

export function storedSample(text: string): Sample {
  const stored = valuesOf(text);
  const sample: Sample = {};
  storedFields.forEach((field, index) => {
    const value = (Array.isArray(stored) ? stored[index] : stored[field]) ?? null;
    if (value !== null) sample[field] = value;
  });
  return sample;
}
