'use client';

import { ChevronsUpDown } from 'lucide-react';
import { useContext, useState } from 'react';
import { ChoiceContext } from './choice-context';
import { cx } from './cx';
import { selectClass } from './select-class';
import { onDemand, useOnDemand } from './on-demand';
import type { SelectProps } from './select-impl';

const selects = onDemand(() => import('./select-impl'));

/** A dropdown. The code for its list is loaded on first use. */
export function Select<Value extends string>(props: SelectProps<Value>) {
  const { value, options, label, placeholder, disabled = false, mono = false } = props;
  const [wanted, setWanted] = useState(false);
  const impl = useOnDemand(selects, wanted);
  const noteChoice = useContext(ChoiceContext);
  const onChange = (next: Value): void => {
    if (next !== value) noteChoice?.();
    props.onChange(next);
  };
  const open = (): void => {
    selects.request();
    setWanted(true);
  };
  if (wanted && impl !== null) return <impl.Select {...props} onChange={onChange} />;
  return (
    <button
      type="button"
      role="combobox"
      id={props.id}
      aria-label={label}
      aria-haspopup="listbox"
      aria-expanded={false}
      aria-describedby={props['aria-describedby']}
      aria-invalid={props['aria-invalid']}
      disabled={disabled}
      data-disabled={disabled ? '' : undefined}
      onPointerEnter={selects.preload}
      onFocus={selects.preload}
      onClick={open}
      onKeyDown={(event) => {
        if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
        event.preventDefault();
        open();
      }}
      className={selectClass(props.className)}
    >
      <span className={cx('truncate', mono && 'font-mono text-xs')}>
        {options.find((option) => option.value === value)?.label ?? placeholder}
      </span>
      <ChevronsUpDown aria-hidden size={13} className="shrink-0 text-ink-3" />
    </button>
  );
}
