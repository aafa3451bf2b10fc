'use client';

import { AlertDialog as BaseAlert } from '@base-ui/react/alert-dialog';
import { Dialog as Base } from '@base-ui/react/dialog';
import { X } from 'lucide-react';
import { useEffect, useRef, useState, type MouseEvent, type RefObject, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from './button';
import { ChoiceContext } from './choice-context';
import { ClusterName, type ClusterNameProps } from './cluster-name';
import { isComposing } from './composition';
import { ConfirmButton } from './confirm-button';
import { cx } from './cx';
import { submitOnKey, useInputTracker } from './dialog-input';

// Dialogs, menus, tabs and selects use Base UI, because it is accessible, unstyled and supports CSP nonces.

type DialogCluster = ClusterNameProps['cluster'];

export interface DialogProps {
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
  readonly title: ReactNode;
  readonly description?: ReactNode;
  /** The cluster that the dialog changes. The frame has its colour and name, and production is red. */
  readonly cluster?: DialogCluster;
  /** `fit` is narrow, unless the content has `data-wide`. */
  readonly size?: keyof typeof widths;
  /** The buttons at the bottom, with the primary one last. */
  readonly footer?: ReactNode;
  readonly initialFocus?: RefObject<HTMLElement | null>;
  /** The element to focus on closing. Null or absent restores the previous focus; false does not move it. */
  readonly finalFocus?: () => HTMLElement | null | false;
  /** Called after the closing animation. */
  readonly onClosed?: () => void;
  /** Called on Ctrl+S, Ctrl+Enter, and Enter in a one-line field. A dialog with a `<form>` does not need it. */
  readonly onSubmit?: () => void;
  /** Whether closing would lose input, so that Escape asks first. By default, any changed control counts. */
  readonly losesInput?: boolean;
  /** Ignores clicks outside. Dialogs with a form or with input always do. */
  readonly staysOpen?: boolean;
  readonly children?: ReactNode;
}

export interface AlertDialogProps {
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
  readonly title: ReactNode;
  /** A full description of what will happen. */
  readonly children?: ReactNode;
  /** The cluster that the confirmation changes. */
  readonly cluster?: DialogCluster;
  readonly cancel?: string;
  readonly confirm: string;
  readonly onConfirm: () => void;
  readonly danger?: boolean;
  readonly busy?: boolean;
  /** The confirm button is disabled while this is false, for example until a name has been typed. */
  readonly ready?: boolean;
}

const backdrop =
  'fixed inset-0 z-40 bg-scrim transition-opacity duration-150 data-ending-style:opacity-0 data-starting-style:opacity-0';
/** A tall dialog always leaves room for one toast, so that its buttons do not move when that comes or goes. */
const position =
  'fixed top-[8vh] left-1/2 z-40 -translate-x-1/2 max-h-[calc(92dvh-max(64px,var(--toast-area,0px))-8px)]';
const sheet = 'flex w-[calc(100vw-24px)] flex-col rounded-base bg-surface shadow-lift';
const widths = {
  small: 'max-w-[440px]',
  fit: 'max-w-[560px] has-data-wide:max-w-[960px]',
  medium: 'max-w-[640px]',
  large: 'max-w-[960px]',
  wide: 'max-w-[1280px]',
};

/** Without `initialFocus`, the first control in the body gets the focus, not the close button above it. */
const controls = 'a[href], button:enabled, input:enabled, select:enabled, textarea:enabled, [tabindex="0"]';

const keepFocus = (event: MouseEvent): void => event.preventDefault();

/** Protects a dialog's input: a click outside does nothing, and Escape and the close icon ask first. */
function useCloseGuard(props: Omit<DialogProps, 'title'>, askedOn: readonly string[]) {
  const t = useTranslations('common.discardInput');
  const input = useInputTracker();
  const [isAsking, setAsking] = useState(false);
  if (isAsking && !props.open) setAsking(false);
  const onOpenChange = (open: boolean, details: Base.Root.ChangeEventDetails): void => {
    if (details.reason === 'escape-key' && isComposing(details.event)) return details.cancel();
    const losesInput = props.losesInput ?? input.hasInput();
    if (details.reason === 'outside-press' && (losesInput || props.staysOpen === true || input.hasForm()))
      return details.cancel();
    if (!losesInput || !askedOn.includes(details.reason)) return props.onOpenChange(open);
    details.cancel();
    setAsking(true);
  };
  const question = isAsking && (
    <AlertDialog
      open
      danger
      onOpenChange={setAsking}
      title={t('title')}
      cancel={t('keep')}
      confirm={t('discard')}
      onConfirm={() => {
        setAsking(false);
        props.onOpenChange(false);
      }}
    >
      {t('body')}
    </AlertDialog>
  );
  return { input, onOpenChange, question };
}

export function Dialog(props: DialogProps) {
  const t = useTranslations('common');
  const body = useRef<HTMLDivElement>(null);
  const { input, onOpenChange, question } = useCloseGuard(props, ['escape-key', 'close-press']);
  return (
    <Base.Root
      open={props.open}
      onOpenChange={onOpenChange}
      onOpenChangeComplete={(open) => !open && props.onClosed?.()}
    >
      <Base.Portal>
        <Base.Backdrop className={backdrop} onMouseDown={keepFocus} />
        <Base.Popup
          {...input.popupProps}
          onKeyDown={(event) => submitOnKey(event, props.onSubmit)}
          initialFocus={
            props.initialFocus ?? (() => body.current?.querySelector<HTMLElement>(controls) ?? true)
          }
          finalFocus={() => props.finalFocus?.() ?? true}
          className={cx('pop', position, sheet, widths[props.size ?? 'medium'])}
        >
          <FocusFallback />
          <ClusterBand cluster={props.cluster} />
          <header className="flex items-start gap-3 border-b border-line px-4 py-3">
            <div className="min-w-0 grow pt-1">
              <Base.Title className="text-md break-words">{props.title}</Base.Title>
              {props.description !== undefined && (
                <Base.Description className="mt-0.5 text-sm text-ink-2">{props.description}</Base.Description>
              )}
            </div>
            <Base.Close
              aria-label={t('close')}
              title={t('close')}
              className={buttonClass('quiet', '-mr-1 w-7 !px-0')}
            >
              <X aria-hidden size={15} />
            </Base.Close>
          </header>
          <div ref={body} className="min-h-0 overflow-y-auto px-4 py-3">
            <ChoiceContext value={input.noteChoice}>{props.children}</ChoiceContext>
          </div>
          {props.footer !== undefined && <Footer body={body}>{props.footer}</Footer>}
          {question}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  );
}

export function AlertDialog(props: AlertDialogProps) {
  const t = useTranslations('common');
  const body = useRef<HTMLDivElement>(null);
  const { input, onOpenChange, question } = useCloseGuard(props, ['escape-key']);
  const wasBusy = useRef(false);
  useEffect(() => {
    // The button was disabled while it was busy, and so lost the focus.
    if (wasBusy.current && props.open && document.activeElement === document.body)
      body.current?.parentElement?.focus();
    wasBusy.current = props.busy === true;
  }, [props.busy, props.open]);
  return (
    <BaseAlert.Root open={props.open} onOpenChange={onOpenChange}>
      <BaseAlert.Portal>
        <BaseAlert.Backdrop forceRender className={backdrop} onMouseDown={keepFocus} />
        <BaseAlert.Popup
          {...input.popupProps}
          onKeyDown={(event) => submitOnKey(event, undefined)}
          className={cx('pop', position, sheet, widths.small)}
        >
          <FocusFallback />
          <ClusterBand cluster={props.cluster} />
          <div ref={body} className="min-h-0 overflow-y-auto px-4 pt-4 pb-3">
            <BaseAlert.Title className="text-md break-words">{props.title}</BaseAlert.Title>
            <BaseAlert.Description render={<div />} className="mt-2 text-sm text-ink-2">
              {props.children}
            </BaseAlert.Description>
          </div>
          <Footer body={body}>
            <BaseAlert.Close render={<Button />}>{props.cancel ?? t('cancel')}</BaseAlert.Close>
            <ConfirmButton
              cluster={props.cluster}
              danger={props.danger}
              busy={props.busy}
              disabled={props.ready === false}
              onClick={props.onConfirm}
            >
              {props.confirm}
            </ConfirmButton>
          </Footer>
          {question}
        </BaseAlert.Popup>
      </BaseAlert.Portal>
    </BaseAlert.Root>
  );
}

function holdHeightUntilRelease(element: HTMLElement): void {
  element.style.height = getComputedStyle(element).height;
  const pressed = new AbortController();
  const release = (): void => {
    pressed.abort();
    // A touch looks for the target of its click after this event.
    setTimeout(() => element.style.removeProperty('height'));
  };
  for (const type of ['pointerup', 'pointercancel', 'contextmenu'])
    window.addEventListener(type, release, { capture: true, signal: pressed.signal });
}

/** Stays in place while a button is pressed. Otherwise, content that loads at this moment would move the button, and the click would be lost. */
function Footer({
  body,
  children,
}: {
  readonly body: RefObject<HTMLElement | null>;
  readonly children: ReactNode;
}) {
  return (
    <footer
      onPointerDown={() => body.current && holdHeightUntilRelease(body.current)}
      className="flex flex-wrap justify-end gap-2 border-t border-line px-4 py-3"
    >
      {children}
    </footer>
  );
}

function ClusterBand({ cluster }: { readonly cluster: DialogCluster | undefined }) {
  if (cluster === undefined) return null;
  return (
    <p
      data-cluster-color={cluster.color}
      className={cx(
        'shrink-0 rounded-t-base border-t-3 px-4 py-1 text-xs font-medium wrap-anywhere',
        cluster.production ? 'border-t-danger bg-danger-soft' : 'border-t-cluster bg-sunken',
      )}
    >
      <ClusterName cluster={cluster} />
    </p>
  );
}

/** Focuses the page after the dialog closes, if the control that opened it no longer exists. */
function FocusFallback() {
  useEffect(
    () => () =>
      void setTimeout(() => {
        if (document.activeElement === document.body)
          document.getElementById('content')?.focus({ preventScroll: true });
      }),
    [],
  );
  return null;
}
