'use client';

export interface CheckboxGroupProps {
  readonly label: string;
  /** The label of the "all" checkbox. */
  readonly all: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
  /** Null means all. */
  readonly selected: readonly string[] | null;
  readonly onChange: (selected: readonly string[] | null) => void;
}

export function CheckboxGroup({ label, all, options, selected, onChange }: CheckboxGroupProps) {
  const toggle = (value: string, isOn: boolean): void => {
    const others = (selected ?? []).filter((one) => one !== value);
    onChange(isOn ? [...others, value] : others);
  };
  return (
    <fieldset className="flex flex-col gap-1">
      <legend className="mb-1 text-xs font-medium text-ink-2">{label}</legend>
      <label className="flex items-center gap-2 text-sm">
        <input
          type="checkbox"
          className="accent-accent"
          checked={selected === null}
          onChange={(event) => onChange(event.target.checked ? null : [])}
        />
        {all}
      </label>
      {selected !== null && (
        <div className="grid gap-1 pl-5 sm:grid-cols-2">
          {options.map(({ value, label: text }) => (
            <label key={value} className="flex items-center gap-2 text-sm">
              <input
                type="checkbox"
                className="accent-accent"
                checked={selected.includes(value)}
                onChange={(event) => toggle(value, event.target.checked)}
              />
              {text}
            </label>
          ))}
        </div>
      )}
    </fieldset>
  );
}
