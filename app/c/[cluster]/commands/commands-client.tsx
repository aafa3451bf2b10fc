'use client';

import { CommandsPage } from '@/components/commands/commands-page';
import { JobBrief } from '@/components/jobs/job-brief';
import { TerminalPanel } from '@/components/terminal/terminal-panel';

export function CommandsWithTerminal({ cluster }: { readonly cluster: string }) {
  return (
    <CommandsPage
      cluster={cluster}
      terminal={(view) => <TerminalPanel cluster={view} jobBrief={JobBrief} />}
    />
  );
}
