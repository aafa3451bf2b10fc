'use client';

import { Menu as Base } from '@base-ui/react/menu';
import { Check, ChevronRight, type LucideIcon } from 'lucide-react';
import { cx } from './cx';
import type { ReactElement, ReactNode } from 'react';

export interface MenuProps {
  /** The button that opens the menu. It receives the necessary handlers. */
  readonly trigger: ReactElement<TriggerProps>;
  readonly align?: 'start' | 'center' | 'end';
  readonly children: ReactNode;
}

interface TriggerProps {
  readonly onClick?: () => void;
  readonly onPointerEnter?: () => void;
  readonly 'aria-haspopup'?: 'menu' | 'dialog';
  readonly 'aria-expanded'?: boolean;
}

export interface MenuItemProps {
  readonly icon?: LucideIcon;
  readonly onSelect: () => void;
  readonly disabled?: boolean;
  readonly danger?: boolean;
  readonly hint?: ReactNode;
  readonly children: ReactNode;
}

export interface MenuChoiceProps<Value extends string> {
  /** A submenu's own label makes this unnecessary. */
  readonly label?: ReactNode;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
  readonly options: readonly {
    readonly value: Value;
    readonly label: ReactNode;
    readonly icon?: LucideIcon;
    readonly hint?: ReactNode;
    readonly disabled?: boolean;
  }[];
}

export interface MenuToggleProps {
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
  readonly disabled?: boolean;
  readonly children: ReactNode;
}

export interface SubmenuProps {
  readonly label: ReactNode;
  readonly disabled?: boolean;
  readonly children: ReactNode;
}

export const menuPopupClass =
  'pop max-h-(--available-height) min-w-44 overflow-y-auto rounded-base bg-surface p-1 shadow-lift';
export const menuRowClass =
  'flex min-h-7 cursor-default items-center gap-2 rounded-base px-2 text-sm outline-none select-none data-disabled:text-ink-3 data-highlighted:bg-hover';

/** Mounted on the first click, so it starts open. */
export function Menu({ trigger, align = 'start', children }: MenuProps) {
  return (
    <Base.Root defaultOpen>
      <Base.Trigger render={trigger} />
      <Base.Portal>
        <Base.Positioner align={align} sideOffset={4} className="z-50">
          <Base.Popup className={menuPopupClass}>{children}</Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  );
}

export function MenuItem({ icon: Icon, onSelect, disabled, danger, hint, children }: MenuItemProps) {
  return (
    <Base.Item
      disabled={disabled}
      onClick={onSelect}
      className={cx(menuRowClass, danger === true && 'text-danger-text')}
    >
      <span className="w-4">{Icon !== undefined && <Icon aria-hidden size={14} />}</span>
      <span className="grow">{children}</span>
      {hint !== undefined && <span className="pl-4 text-xs text-ink-3">{hint}</span>}
    </Base.Item>
  );
}

export function MenuChoice<Value extends string>({
  label,
  value,
  onChange,
  options,
}: MenuChoiceProps<Value>) {
  return (
    <Base.Group>
      {label !== undefined && (
        <Base.GroupLabel className="px-2 pt-1.5 pb-1 text-xs font-medium text-ink-3">{label}</Base.GroupLabel>
      )}
      <Base.RadioGroup value={value} onValueChange={(next) => onChange(next as Value)}>
        {options.map(({ value: item, label: text, icon: Icon, hint, disabled }) => (
          <Base.RadioItem key={item} value={item} disabled={disabled} closeOnClick className={menuRowClass}>
            <span className="w-4">{Icon !== undefined && <Icon aria-hidden size={14} />}</span>
            <span className="grow">{text}</span>
            {hint !== undefined && <span className="pl-4 text-xs text-ink-3">{hint}</span>}
            <Base.RadioItemIndicator>
              <Check aria-hidden size={14} className="text-accent-text" />
            </Base.RadioItemIndicator>
          </Base.RadioItem>
        ))}
      </Base.RadioGroup>
    </Base.Group>
  );
}

export function MenuToggle({ checked, onChange, disabled, children }: MenuToggleProps) {
  return (
    <Base.CheckboxItem
      checked={checked}
      onCheckedChange={(next) => onChange(next)}
      disabled={disabled}
      closeOnClick
      className={menuRowClass}
    >
      <span className="w-4">{checked && <Check aria-hidden size={14} className="text-accent-text" />}</span>
      {children}
    </Base.CheckboxItem>
  );
}

export function Submenu({ label, disabled, children }: SubmenuProps) {
  return (
    <Base.SubmenuRoot>
      <Base.SubmenuTrigger disabled={disabled} className={cx(menuRowClass, 'pl-8 data-popup-open:bg-hover')}>
        <span className="grow">{label}</span>
        <ChevronRight aria-hidden size={14} className="text-ink-3" />
      </Base.SubmenuTrigger>
      <Base.Portal>
        <Base.Positioner alignOffset={-4} className="z-50">
          <Base.Popup className={menuPopupClass}>{children}</Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.SubmenuRoot>
  );
}

export function MenuSeparator() {
  return <Base.Separator className="my-1 h-px bg-line" />;
}
