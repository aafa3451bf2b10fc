'use client';

import { Select as Base } from '@base-ui/react/select';
import { Check, ChevronsUpDown } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from './cx';
import { FilterList } from './filter-list';
import { FilterPopover } from './filter-popover';
import { selectClass } from './select-class';
import { useState, type ReactNode } from 'react';

export interface SelectOption<Value extends string> {
  readonly value: Value;
  readonly label: ReactNode;
  readonly detail?: ReactNode;
  readonly disabled?: boolean;
  /** The text that a filter searches. A long list has a filter if its options have this. */
  readonly keywords?: string;
}

export interface SelectProps<Value extends string> {
  readonly value: Value | null;
  readonly onChange: (value: Value) => void;
  readonly options: readonly SelectOption<Value>[];
  /** Accessible name, unless a Field labels it. */
  readonly label?: string;
  readonly placeholder?: string;
  readonly id?: string;
  readonly disabled?: boolean;
  readonly mono?: boolean;
  readonly className?: string;
  readonly 'aria-describedby'?: string;
  readonly 'aria-invalid'?: boolean;
}

const unfilteredMax = 10;

/** Mounted on the first click, so it starts open. */
export function Select<Value extends string>(props: SelectProps<Value>) {
  const { options } = props;
  // Decided once, because the other kind would open by itself when the options change.
  const [hasFilter] = useState(options.length > unfilteredMax && options.some(({ keywords }) => keywords));
  return hasFilter ? <FilterSelect {...props} /> : <PlainSelect {...props} />;
}

function FilterSelect<Value extends string>(props: SelectProps<Value>) {
  const t = useTranslations('fleet');
  const { value, options, onChange, label = t('filterOptions') } = props;
  const trigger = (
    <button
      type="button"
      role="combobox"
      id={props.id}
      aria-label={props.label}
      aria-describedby={props['aria-describedby']}
      disabled={props.disabled}
      className={selectClass(props.className)}
    >
      <span className="truncate">
        {options.find((option) => option.value === value)?.label ?? props.placeholder}
      </span>
      <ChevronsUpDown aria-hidden size={13} className="shrink-0 text-ink-3" />
    </button>
  );
  return (
    <FilterPopover trigger={trigger} label={label}>
      {(close) => (
        <FilterList
          label={label}
          filterLabel={t('filterOptions')}
          options={options}
          value={value}
          onChoose={(next) => {
            close();
            onChange(next as Value);
          }}
        />
      )}
    </FilterPopover>
  );
}

function PlainSelect<Value extends string>(props: SelectProps<Value>) {
  const { value, onChange, options, label, placeholder, mono = false, className, ...rest } = props;
  const items = options.map(({ value: item, label: text }) => ({ value: item, label: text }));
  return (
    <Base.Root
      defaultOpen
      items={items}
      value={value}
      disabled={rest.disabled}
      onValueChange={(next) => next !== null && onChange(next as Value)}
    >
      <Base.Trigger
        id={rest.id}
        aria-label={label}
        aria-describedby={rest['aria-describedby']}
        aria-invalid={rest['aria-invalid']}
        className={selectClass(className)}
      >
        <span className={cx('truncate', mono && 'font-mono text-xs')}>
          <Base.Value placeholder={placeholder} />
        </span>
        <Base.Icon className="shrink-0">
          <ChevronsUpDown aria-hidden size={13} className="text-ink-3" />
        </Base.Icon>
      </Base.Trigger>
      <Base.Portal>
        <Base.Positioner sideOffset={4} alignItemWithTrigger={false} className="z-50">
          <Base.Popup className="pop max-h-(--available-height) max-w-(--available-width) min-w-(--anchor-width) overflow-y-auto rounded-base bg-surface p-1 shadow-lift">
            {options.map((option) => (
              <Base.Item
                key={option.value}
                value={option.value}
                disabled={option.disabled}
                className="flex min-h-7 cursor-default items-center gap-2 rounded-base px-2 text-sm outline-none data-disabled:text-ink-3 data-highlighted:bg-hover"
              >
                <span className="w-3.5 shrink-0">
                  <Base.ItemIndicator>
                    <Check aria-hidden size={14} className="text-accent-text" />
                  </Base.ItemIndicator>
                </span>
                <Base.ItemText className={cx('grow', mono && 'font-mono text-xs')}>
                  {option.label}
                </Base.ItemText>
                {option.detail !== undefined && <span className="text-xs text-ink-3">{option.detail}</span>}
              </Base.Item>
            ))}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  );
}
