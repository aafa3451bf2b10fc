'use client';

import { Tabs as Base } from '@base-ui/react/tabs';
import { memo, type ReactNode } from 'react';
import { cx } from './cx';

export interface TabItem<Value extends string> {
  readonly value: Value;
  readonly label: ReactNode;
  readonly content: ReactNode;
}

export interface TabsProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
  readonly items: readonly TabItem<Value>[];
  /** Shown at the right end of the tab bar, or above a narrow one. */
  readonly aside?: ReactNode;
  /** Shown above every panel, where it cannot move the tabs. */
  readonly notices?: ReactNode;
  readonly className?: string;
  readonly panelClassName?: string;
}

export function Tabs<Value extends string>(props: TabsProps<Value>) {
  return (
    <Base.Root
      value={props.value}
      onValueChange={(next) => props.onChange(next as Value)}
      className={cx('flex min-h-0 flex-col', props.className)}
    >
      <div className="@container flex flex-wrap items-center border-b border-line">
        <TabList label={props.label} items={props.items} />
        {props.aside !== undefined && (
          <div className="h-6 min-w-0 flex-1 px-3 @max-2xl:order-first @max-2xl:basis-full">
            {props.aside}
          </div>
        )}
      </div>
      {props.notices}
      <Base.Panel
        key={props.value}
        value={props.value}
        className={cx('min-h-0 grow focus-visible:-outline-offset-2', props.panelClassName)}
      >
        {props.items.find(({ value }) => value === props.value)?.content}
      </Base.Panel>
    </Base.Root>
  );
}

type TabListProps = Pick<TabsProps<string>, 'label' | 'items'>;

const hasSameTabs = (one: TabListProps, other: TabListProps): boolean =>
  one.label === other.label &&
  one.items.length === other.items.length &&
  one.items.every(
    ({ value, label }, index) => value === other.items[index]!.value && label === other.items[index]!.label,
  );

/** Its indicator measures the layout in each render, so new contents must not render it. */
const TabList = memo(function TabList({ label, items }: TabListProps) {
  return (
    <Base.List aria-label={label} className="relative flex min-w-0 gap-1 overflow-x-auto px-2">
      {items.map((item) => (
        <Base.Tab
          key={item.value}
          value={item.value}
          className="flex h-9 items-center gap-1.5 px-2 text-sm font-medium whitespace-nowrap text-ink-2 hover:text-ink focus-visible:-outline-offset-2 data-active:text-ink"
        >
          {item.label}
        </Base.Tab>
      ))}
      <Base.Indicator className="absolute bottom-0 left-0 h-0.5 w-(--active-tab-width) translate-x-(--active-tab-left) rounded-full bg-accent-text transition-transform duration-150" />
    </Base.List>
  );
}, hasSameTabs);
