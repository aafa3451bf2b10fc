import type { Page } from 'playwright-core';

/** Counts a built page's renders through the hook that React offers its developer tools. */

interface Fiber {
  readonly tag: number;
  readonly flags: number;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly return: Fiber | null;
  readonly alternate: Fiber | null;
  readonly stateNode: unknown;
}

type Counting = Window & { rendered: Element[] };

/** Runs in the page. For each component that renders, it notes the element in which that component lies. */
function install(): void {
  const components = [0, 1, 11, 15];
  const performedWork = 1;
  const page = window as unknown as Counting;
  page.rendered = [];
  const walk = (first: Fiber | null, host: Element): void => {
    for (let fiber = first; fiber !== null; fiber = fiber.sibling) {
      if (components.includes(fiber.tag) && (fiber.flags & performedWork) !== 0) page.rendered.push(host);
      const inner = fiber.stateNode instanceof Element ? fiber.stateNode : host;
      if (fiber.child !== fiber.alternate?.child) walk(fiber.child, inner);
    }
  };
  const onCommitFiberRoot = (_renderer: number, root: { current: Fiber }) =>
    walk(root.current, document.documentElement);
  Object.assign(window, {
    __REACT_DEVTOOLS_GLOBAL_HOOK__: { supportsFiber: true, inject: () => 1, onCommitFiberRoot },
  });
}

/** It takes effect with the next load. */
export const countRenders = (page: Page): Promise<unknown> => page.addInitScript(install);

export interface Renders {
  readonly count: number;
  /** The texts of the matching elements that had a render inside. */
  readonly texts: readonly string[];
}

/** Returns the renders inside each selector's elements since the last call. */
export function takeRenders<Name extends string>(
  page: Page,
  selectors: Record<Name, string>,
): Promise<Record<Name, Renders>> {
  return page.evaluate(
    (named) => {
      const hosts = (window as unknown as Counting).rendered.splice(0);
      const rendersIn = (selector: string): Renders => {
        const found = hosts.flatMap((host) => host.closest(selector) ?? []);
        return { count: found.length, texts: [...new Set(found)].map((one) => one.textContent).sort() };
      };
      return Object.fromEntries(Object.entries(named).map(([name, selector]) => [name, rendersIn(selector)]));
    },
    selectors as Record<string, string>,
  ) as Promise<Record<Name, Renders>>;
}
