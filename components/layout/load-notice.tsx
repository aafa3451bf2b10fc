'use client';

import { CircleAlert, Info } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { toastArea } from '@/components/ui/toast-area';
import { useStore } from '@/components/ui/use-store';
import { failedLoads, retryFailedLoads } from '@/lib/base/failed-loads';
import { useLoadFailure } from './use-load-failure';

/**
 * Reports failed loads of scripts and texts. It is mounted once, at the root. It is not a toast, because the code of
 * toasts is loaded on demand too.
 */
export function LoadNotice() {
  const failed = useStore(failedLoads);
  return failed.size === 0 ? null : createPortal(<Notice failed={failed} />, toastArea());
}

/** The notice never takes the focus, because the user may be typing. F6 reaches it, and a second F6 the toasts. */
function useFocusKey() {
  const button = useRef<HTMLButtonElement>(null);
  const origin = useRef<Element | null>(null);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'F6' || document.activeElement === button.current) return;
      event.preventDefault();
      event.stopPropagation();
      origin.current = document.activeElement;
      button.current?.focus();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, []);
  const returnFocus = (): void => {
    if (document.activeElement === button.current && origin.current instanceof HTMLElement)
      origin.current.focus();
  };
  return { button, returnFocus };
}

function Notice({ failed }: { readonly failed: ReturnType<typeof failedLoads.get> }) {
  const common = useTranslations('common');
  const { isUpdated, title, next, reload } = useLoadFailure(failed);
  const { button, returnFocus } = useFocusKey();
  const canRetry = [...failed].some((retry) => retry !== null);
  const Icon = isUpdated ? Info : CircleAlert;
  const act = (): void => {
    if (isUpdated) return location.reload();
    returnFocus();
    retryFailedLoads();
  };
  return (
    // A modal dialog hides the rest of the page from screen readers, except for elements with `aria-live`.
    <div
      role="alert"
      aria-live="assertive"
      className="pointer-events-auto mb-2 flex items-start gap-2.5 rounded-base bg-surface px-3 py-2 shadow-lift"
    >
      <Icon
        aria-hidden
        size={16}
        className={`mt-0.5 shrink-0 ${isUpdated ? 'text-accent-text' : 'text-danger-text'}`}
      />
      <div className="min-w-0 grow">
        <p className="text-sm font-medium">{title}</p>
        <p className="text-xs text-ink-2">{next}</p>
      </div>
      {/* The key keeps a press that was meant for Try again from reloading the page. */}
      <Button
        key={String(isUpdated)}
        ref={button}
        aria-keyshortcuts="F6"
        onClick={act}
        onMouseDown={(event) => event.preventDefault()}
        onKeyDown={(event) => event.key === 'Escape' && returnFocus()}
      >
        {isUpdated ? reload : common(canRetry ? 'retry' : 'dismiss')}
      </Button>
    </div>
  );
}
