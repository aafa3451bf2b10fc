'use client';

import { Toast as Base } from '@base-ui/react/toast';
import { CircleAlert, CircleCheck, Info, X } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from './button';
import { cx } from './cx';
import { ErrorLine, type Failure } from './server-text';
import { shortcutOf } from './shortcuts';
import { toastArea } from './toast-area';
import { usePhone } from './use-phone';

export type ToastTone = 'info' | 'good' | 'danger';

export interface ToastOptions {
  /** A toast replaces the visible one with the same id. */
  readonly id?: string;
  readonly tone?: ToastTone;
  readonly title: string;
  readonly detail?: ReactNode;
  /** Replaces `detail`, in the page's language. */
  readonly error?: Failure | null | undefined;
  /** With `isUndo`, the undo key runs the action while its toast is the newest one. */
  readonly action?: { readonly label: string; readonly onClick: () => void; readonly isUndo?: boolean };
}

const icons = { info: Info, good: CircleCheck, danger: CircleAlert } as const;
const colors = { info: 'text-accent-text', good: 'text-good-text', danger: 'text-danger-text' } as const;
const shownMs = 6_000;
const shownWithActionMs = 15_000;
const toastsMax = 3;
const toastsOnPhoneMax = 2;

const manager = Base.createToastManager();

export function show({ id, tone = 'info', title, detail, error, action }: ToastOptions): void {
  let isUsed = false;
  const act = (): void => {
    // The second click of a double click arrives while the toast fades out.
    if (isUsed) return;
    isUsed = true;
    manager.close(shown);
    action?.onClick();
  };
  const shown = manager.add({
    id,
    title,
    description: error ? <ErrorLine error={error} /> : detail,
    type: tone,
    timeout: tone === 'danger' ? 0 : action === undefined ? shownMs : shownWithActionMs,
    priority: tone === 'danger' ? 'high' : 'low',
    // A click leaves the focus where it is, because the button is about to go.
    actionProps: action && {
      children: action.label,
      onClick: act,
      onMouseDown: (event) => event.preventDefault(),
    },
    data: action?.isUndo === true ? { undo: act } : {},
  });
}

/** `queued` holds the toasts that were added while this code was loading. */
export function Toaster({ queued }: { readonly queued: readonly ToastOptions[] }) {
  const t = useTranslations('common');
  const isPhone = usePhone();
  const shown = useRef(false);
  useEffect(() => {
    if (shown.current) return;
    shown.current = true;
    queued.forEach(show);
  }, [queued]);
  return (
    <Base.Provider toastManager={manager} limit={isPhone ? toastsOnPhoneMax : toastsMax}>
      <Base.Portal container={toastArea()}>
        <Base.Viewport
          data-toasts
          aria-label={t('notifications')}
          aria-keyshortcuts="F6"
          className="flex flex-col"
        >
          <ToastList />
        </Base.Viewport>
      </Base.Portal>
    </Base.Provider>
  );
}

/** Text fields and editors have an undo of their own. */
function useUndoKey(undo: (() => void) | undefined): void {
  useEffect(() => {
    if (undo === undefined) return;
    const onKey = (event: KeyboardEvent): void => {
      const isOnZnodes = (event.target as Element).matches('body, main, [role=tree], [role=grid]');
      if (!isOnZnodes || event.repeat || shortcutOf(event, 'znode') !== 'undoJob') return;
      event.preventDefault();
      undo();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [undo]);
}

function ToastList() {
  const { toasts } = Base.useToastManager<{ readonly undo?: () => void }>();
  const [newest] = toasts;
  useUndoKey(newest?.transitionStatus === 'ending' ? undefined : newest?.data?.undo);
  const t = useTranslations('common');
  return toasts.map((toast) => {
    const tone = (toast.type ?? 'info') as ToastTone;
    const Icon = icons[tone];
    return (
      <Base.Root
        key={toast.id}
        toast={toast}
        className="pop pointer-events-auto mb-2 max-h-[25dvh] overflow-y-auto rounded-base bg-surface px-3 py-2 shadow-lift data-limited:hidden"
      >
        <Base.Content className="flex items-start gap-2.5">
          <Icon aria-hidden size={16} className={`mt-0.5 shrink-0 ${colors[tone]}`} />
          <div className="min-w-0 grow">
            <Base.Title className="text-sm font-medium text-wrap break-words" />
            <Base.Description
              className={cx('text-xs break-words text-ink-2', tone !== 'danger' && 'line-clamp-3')}
            />
          </div>
          {toast.actionProps !== undefined && <Base.Action className={buttonClass('default', '-my-1')} />}
          <Base.Close
            aria-label={t('dismiss')}
            title={t('dismiss')}
            className={buttonClass('quiet', '-my-1 -mr-1 w-7 !px-0')}
          >
            <X aria-hidden size={15} />
          </Base.Close>
        </Base.Content>
      </Base.Root>
    );
  });
}
