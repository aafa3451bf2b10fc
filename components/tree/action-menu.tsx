'use client';

import { Menu } from '@base-ui/react/menu';
import { ChevronRight } from 'lucide-react';
import { Fragment, useMemo, useState, type ReactNode } from 'react';
import type { Action } from '@/components/ui/actions';
import { cx } from '@/components/ui/cx';
import { menuPopupClass, menuRowClass, MenuSeparator } from '@/components/ui/menu-impl';
import { keysOf } from '@/components/ui/shortcuts';
import { KeyHint } from '@/components/ui/values';
import type { MenuRequest } from '@/components/ui/znode-commands';

interface Submenu extends Pick<Action, 'id' | 'icon' | 'label'> {
  readonly actions: readonly Action[];
}

export type MenuEntry = Action | Submenu;

export interface ActionMenuProps {
  readonly label: string;
  readonly hasHeading: boolean;
  readonly anchor: MenuRequest['anchor'];
  readonly groups: readonly (readonly MenuEntry[])[];
  readonly onClose: () => void;
}

/** A menu at a button or at the pointer. It is open for as long as it is mounted. */
export function ActionMenu({ label, hasHeading, anchor, groups, onClose }: ActionMenuProps) {
  const button = anchor instanceof HTMLElement ? anchor : null;
  const [opener] = useState(() => button ?? document.activeElement);
  const position = useMemo(
    () =>
      anchor instanceof HTMLElement
        ? anchor
        : { getBoundingClientRect: () => new DOMRect(anchor.x, anchor.y, 0, 0) },
    [anchor],
  );
  // The focus returns before an action runs, so that a dialog or a field can take it and give it back.
  const close = (): void => {
    if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    onClose();
  };
  const onOpenChange = (open: boolean, { reason, event, cancel }: Menu.Root.ChangeEventDetails): void => {
    // The button's own click closes the menu.
    if (reason === 'outside-press' && button?.contains(event.target as Node) === true) return cancel();
    if (!open) close();
  };
  const item = (action: Action) => <Item key={action.id} action={action} onChoose={close} />;
  return (
    <Menu.Root open onOpenChange={onOpenChange}>
      <Menu.Portal>
        <Menu.Positioner
          anchor={position}
          align={button === null ? 'start' : 'end'}
          sideOffset={button === null ? 0 : 4}
          collisionAvoidance={{ side: 'shift', align: 'shift' }}
          className="z-50"
        >
          <Menu.Popup aria-label={label} finalFocus={false} className={cx(menuPopupClass, 'outline-none')}>
            {hasHeading && (
              <p aria-hidden className="px-2 py-1 text-xs font-medium text-ink-3">
                {label}
              </p>
            )}
            {groups
              .filter((group) => group.length > 0)
              .map((group, index) => (
                <Fragment key={group[0]!.id}>
                  {index > 0 && <MenuSeparator />}
                  {group.map((entry) =>
                    'actions' in entry ? (
                      <Nested key={entry.id} submenu={entry}>
                        {entry.actions.map(item)}
                        <Reasons entries={entry.actions} />
                      </Nested>
                    ) : (
                      item(entry)
                    ),
                  )}
                </Fragment>
              ))}
            <Reasons entries={groups.flat()} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function Item({ action, onChoose }: { readonly action: Action; readonly onChoose: () => void }) {
  const { icon: Icon, label, disabled = false, hint, danger = false, chord } = action;
  return (
    <Menu.Item
      disabled={disabled}
      title={hint}
      closeOnClick={false}
      // Deferred, because Base UI focuses the clicked item after this handler.
      onClick={() =>
        queueMicrotask(() => {
          onChoose();
          action.run();
        })
      }
      className={cx(menuRowClass, danger && !disabled && 'text-danger-text')}
    >
      <Icon aria-hidden size={14} className="shrink-0" />
      <span className="grow whitespace-nowrap">{label}</span>
      {chord !== undefined && !disabled && (
        <span aria-hidden className="flex pl-4 pointer-coarse:hidden">
          <KeyHint keys={keysOf(chord, '')} />
        </span>
      )}
    </Menu.Item>
  );
}

/** Says once why items are disabled. Screen readers get each item's reason from its title. */
function Reasons({ entries }: { readonly entries: readonly MenuEntry[] }) {
  const reasons = new Set(entries.flatMap((entry) => ('actions' in entry ? [] : (entry.hint ?? []))));
  if (reasons.size === 0) return null;
  return (
    <div aria-hidden className="mt-1 max-w-56 border-t border-line px-2 pt-1.5 pb-1 text-xs text-ink-3">
      {[...reasons].map((reason) => (
        <p key={reason}>{reason}</p>
      ))}
    </div>
  );
}

function Nested({ submenu, children }: { readonly submenu: Submenu; readonly children: ReactNode }) {
  const { icon: Icon, label } = submenu;
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className={cx(menuRowClass, 'data-popup-open:bg-hover')}>
        <Icon aria-hidden size={14} className="shrink-0" />
        <span className="grow">{label}</span>
        <ChevronRight aria-hidden size={14} className="text-ink-3" />
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner alignOffset={-4} sideOffset={2} className="z-50">
          <Menu.Popup finalFocus={(how) => how === 'keyboard'} className={cx(menuPopupClass, 'outline-none')}>
            {children}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  );
}
