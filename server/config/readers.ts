import type { ConfigErrors, Switch } from './errors';

/** Parses one value into a draft configuration, and collects any errors. */
export type KeyReader<Draft> = (draft: Draft, key: string, value: string, faults: ConfigErrors) => void;

type FieldsOf<Draft, Value> = {
  [Key in keyof Draft]-?: Draft[Key] extends Value ? Key : never;
}[keyof Draft];

export const int31 = 2 ** 31 - 1;

/** How Apache's server parses most boolean system properties, and the few that it compares with one word. */
const javaSwitch: Switch = { on: 'true', off: 'false', counts: (value) => value.toLowerCase() === 'true' };
export const onlyYes: Switch = { on: 'yes', off: 'no', counts: (value) => value === 'yes' };
export const unlessNo: Switch = { on: 'yes', off: 'no', counts: (value) => value !== 'no' };

export function readersOf<Draft extends object>() {
  const get = (draft: Draft, field: keyof Draft): unknown => draft[field];
  const set = (draft: Draft, field: keyof Draft, value: unknown): void => {
    (draft as Record<keyof Draft, unknown>)[field] = value;
  };
  return {
    number:
      (field: FieldsOf<Draft, number>, min: number, max: number, unit = 1): KeyReader<Draft> =>
      (draft, key, value, faults) => {
        const fallback = (get(draft, field) as number) / unit;
        set(draft, field, faults.integer(key, value, min, max, fallback) * unit);
      },
    /** Like `number`, for a system property. */
    amount:
      (field: FieldsOf<Draft, number>, min: number, max: number, unit = 1): KeyReader<Draft> =>
      (draft, key, value, faults) => {
        const fallback = (get(draft, field) as number) / unit;
        set(draft, field, faults.property(key, value, min, max, fallback) * unit);
      },
    duration:
      (field: FieldsOf<Draft, number>, min: number, max: number): KeyReader<Draft> =>
      (draft, key, value, faults) => {
        set(draft, field, faults.duration(key, value, min, max, get(draft, field) as number));
      },
    /** A value below `min` is raised to it with a warning, as Apache does. */
    raised:
      (field: FieldsOf<Draft, number>, min: number): KeyReader<Draft> =>
      (draft, key, value, faults) => {
        const read = faults.property(key, value, -int31, int31, get(draft, field) as number);
        if (read < min) faults.warn(`${key}=${value} is below ${min}, which is used instead.`);
        set(draft, field, Math.max(read, min));
      },
    /** For zoo.cfg fields and security settings. Accepts only true and false. */
    flag:
      (field: FieldsOf<Draft, boolean>): KeyReader<Draft> =>
      (draft, key, value, faults) => {
        set(draft, field, faults.boolean(key, value, get(draft, field) as boolean));
      },
    /** For system properties. Also accepts yes and no, with the meaning that Apache's server gives them. */
    property:
      (field: FieldsOf<Draft, boolean>, way: Switch = javaSwitch): KeyReader<Draft> =>
      (draft, key, value, faults) => {
        set(draft, field, faults.switched(key, value, get(draft, field) as boolean, way));
      },
    text:
      (field: FieldsOf<Draft, string | null>): KeyReader<Draft> =>
      (draft, _key, value) =>
        set(draft, field, value),
  };
}
