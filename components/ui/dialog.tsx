'use client';

import { useState } from 'react';
import { onDemand, useOnDemand } from './on-demand';
import type { DialogProps, AlertDialogProps } from './dialog-impl';

const dialogs = onDemand(() => import('./dialog-impl'));

/** A modal dialog: focus stays inside, Escape closes, and focus returns to where it was. */
export function Dialog(props: DialogProps) {
  const impl = useDialogs(props.open);
  return impl && <impl.Dialog {...props} />;
}

/** A confirmation dialog. Escape and Cancel decline, and a click outside does nothing. */
export function AlertDialog(props: AlertDialogProps) {
  const impl = useDialogs(props.open);
  return impl && <impl.AlertDialog {...props} />;
}

/** Returns null until the dialog first opens. It then stays mounted, so that its closing animation can run. */
function useDialogs(open: boolean) {
  const [wanted, setWanted] = useState(open);
  if (open && !wanted) setWanted(true);
  const impl = useOnDemand(dialogs, wanted);
  return wanted ? impl : null;
}
