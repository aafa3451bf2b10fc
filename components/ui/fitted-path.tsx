'use client';

import { useMemo, useRef } from 'react';
import { fitPath } from './fit-path';
import { distinctNames } from './neighbours';
import { FittedLine } from './fitted-line';
import { useRoom } from './use-room';
import { isDecoded, useListed, useOtherPaths, useShownPath } from './use-shown-path';
import { VisibleText } from './visible-text';

export interface FittedPathProps {
  /** A path or a relative path, as it is stored. */
  readonly path: string;
  /** Dims the parent, and shows the znode's name in bold. */
  readonly isNameBold?: boolean;
}

/** A path on one line. If it lacks room, it keeps what differs from the other paths on the page. */
export function FittedPath({ path, isNameBold = false }: FittedPathProps) {
  const ref = useRef<HTMLSpanElement>(null);
  const own = useShownPath(path);
  useListed(own);
  const decodedAmong = useOtherPaths(isDecoded(own));
  const names = useMemo(() => distinctNames(own, decodedAmong), [own, decodedAmong]);
  const root = path.startsWith('/') && path !== '/' ? '/' : '';
  const whole = root + names.join('/');
  const fits = useRoom(ref, whole);
  const others = useOtherPaths(fits !== null);
  const { parent, name } = useMemo(() => {
    const rivals = others.flatMap((other) => (other.path === own.path ? [] : [other.shown]));
    const fitted = fitPath(names, rivals, (text) => fits?.(root + text.slice(1)) ?? true);
    return { parent: root + fitted.parent.slice(1), name: fitted.name };
  }, [own, names, others, fits, root]);
  const text = parent + name;
  return (
    <FittedLine
      ref={ref}
      stored={path}
      whole={whole}
      isCut={fits !== null}
      isDecoded={isDecoded(own)}
      className={isNameBold && 'leading-5'}
    >
      {isNameBold ? (
        <>
          <span className="text-ink-2">
            <VisibleText text={text} to={parent.length} />
          </span>
          <b className="font-semibold">
            <VisibleText text={text} from={parent.length} />
          </b>
        </>
      ) : (
        <VisibleText text={text} />
      )}
    </FittedLine>
  );
}
