'use client';

import { Button, type ButtonProps } from '@/components/ui/button';
import { useToast } from '@/components/ui/toast';
import { Tooltip } from '@/components/ui/tooltip';

/** A button that says why it is disabled. Touch screens have no tooltips, so a tap shows the reason too. */
export function WriteButton({ refused, ...button }: ButtonProps & { readonly refused: string | null }) {
  const toast = useToast();
  if (refused === null) return <Button {...button} />;
  return (
    <Tooltip content={refused}>
      <Button
        {...button}
        aria-disabled
        aria-description={refused}
        onClick={() => toast({ title: refused })}
      />
    </Tooltip>
  );
}
