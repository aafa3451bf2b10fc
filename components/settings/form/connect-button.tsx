'use client';

import { LoaderCircle } from 'lucide-react';
import { Button, type ButtonProps } from '@/components/ui/button';

/** Unlike a disabled button, it keeps the focus during a test, so Enter can repeat one that failed. */
export function ConnectButton({ busy = false, children, ...rest }: ButtonProps) {
  return (
    <Button type="submit" aria-disabled={busy || undefined} {...rest}>
      {busy && <LoaderCircle aria-hidden size={14} className="animate-spin" />}
      {children}
    </Button>
  );
}
