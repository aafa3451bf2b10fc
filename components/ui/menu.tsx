'use client';

import { cloneElement, useState } from 'react';
import { onDemand, useOnDemand } from './on-demand';
import type { MenuProps, MenuItemProps, MenuChoiceProps, MenuToggleProps, SubmenuProps } from './menu-impl';

const menus = onDemand(() => import('./menu-impl'));

/** For a menu that must open when the console no longer answers. */
export const preloadMenus = menus.preload;

export function Menu(props: MenuProps) {
  const [wanted, setWanted] = useState(false);
  const impl = useOnDemand(menus, wanted);
  if (wanted && impl !== null) return <impl.Menu {...props} />;
  return cloneElement(props.trigger, {
    onClick: () => {
      menus.request();
      setWanted(true);
    },
    onPointerEnter: menus.preload,
    'aria-haspopup': 'menu',
    'aria-expanded': false,
  });
}

export function MenuItem(props: MenuItemProps) {
  const impl = useOnDemand(menus, true);
  return impl && <impl.MenuItem {...props} />;
}

export function MenuChoice<Value extends string>(props: MenuChoiceProps<Value>) {
  const impl = useOnDemand(menus, true);
  return impl && <impl.MenuChoice {...props} />;
}

export function MenuToggle(props: MenuToggleProps) {
  const impl = useOnDemand(menus, true);
  return impl && <impl.MenuToggle {...props} />;
}

export function Submenu(props: SubmenuProps) {
  const impl = useOnDemand(menus, true);
  return impl && <impl.Submenu {...props} />;
}

export function MenuSeparator() {
  const impl = useOnDemand(menus, true);
  return impl && <impl.MenuSeparator />;
}
