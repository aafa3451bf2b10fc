'use client';

import { CommandsPage } from '@/components/commands/commands-page';
import { TerminalPanel } from '@/components/terminal/terminal-panel';
import { lazyComponent } from '@/components/ui/lazy';

const JobBrief = lazyComponent(() => import('@/components/jobs/job-brief').then((module) => module.JobBrief));

export function CommandsWithTerminal({ cluster }: { readonly cluster: string }) {
  return (
    <CommandsPage
      cluster={cluster}
      terminal={(view) => <TerminalPanel cluster={view} jobBrief={JobBrief} />}
    />
  );
}
