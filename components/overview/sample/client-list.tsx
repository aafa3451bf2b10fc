'use client';

import { Code } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { IconButton } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import type { SampleActor, SampleRole } from '@/lib/api/sample';
import { pagePaths, sampleTreePath } from '@/lib/queries/paths';
import { describeSampleActivity } from './activity';
import { ProgramDialog } from './program-dialog';
import { fill, type SampleTexts } from './texts';

export interface ClientListProps {
  readonly cluster: string;
  readonly texts: SampleTexts;
  readonly actors: readonly SampleActor[];
  readonly children: ReactNode;
}

type Destination = 'locks' | 'tree' | 'change' | 'metrics';
/** The roles in display order, each with the page that shows its activity. */
const destinations: Readonly<Record<SampleRole, Destination>> = {
  worker: 'locks',
  candidate: 'locks',
  service: 'tree',
  subscriber: 'change',
  customer: 'tree',
  visitor: 'metrics',
};

/** One row per ZooKeeper use case: its current activity, the page that shows it, and the program behind it. */
export function ClientList({ cluster, texts, actors, children }: ClientListProps) {
  const [program, setProgram] = useState<SampleRole | null>(null);
  const roles = (Object.keys(destinations) as SampleRole[]).filter((role) =>
    actors.some((actor) => actor.role === role),
  );
  const href = (role: SampleRole): string => {
    const { path } = actors.find((actor) => actor.role === role)!;
    if (destinations[role] === 'metrics') return pagePaths.metrics(cluster);
    return destinations[role] === 'locks' ? pagePaths.locks(cluster, path) : pagePaths.tree(cluster, path);
  };
  return (
    <Panel
      flush
      title={texts.title}
      hint={fill(texts.intro, { count: String(actors.length), path: sampleTreePath })}
      actions={
        <>
          <Link href={pagePaths.sessions(cluster)} className="link mr-1.5 text-xs">
            {texts.sessions}
          </Link>
          {children}
        </>
      }
    >
      <ul className="py-1">
        {roles.map((role) => (
          <li
            key={role}
            className="flex flex-wrap items-center gap-x-3 px-3 py-0.5 hover:bg-hover sm:flex-nowrap"
          >
            <span className="w-28 shrink-0 font-medium">{texts.subjects[role]}</span>
            <span className="order-last w-full min-w-0 grow sm:order-none sm:w-auto">
              {describeSampleActivity(role, actors, texts)}
            </span>
            <span className="ml-auto flex shrink-0 items-center gap-2">
              <Link
                href={href(role)}
                aria-label={`${texts[destinations[role]]}: ${texts.subjects[role]}`}
                className="link text-xs"
              >
                {texts[destinations[role]]}
              </Link>
              <IconButton
                icon={Code}
                label={fill(texts.programOf, { subject: texts.subjects[role] })}
                onClick={() => setProgram(role)}
              />
            </span>
          </li>
        ))}
      </ul>
      {program !== null && (
        <ProgramDialog
          cluster={cluster}
          texts={texts}
          role={program}
          names={actors.filter(({ role }) => role === program).map(({ name }) => name)}
          onClose={() => setProgram(null)}
        />
      )}
    </Panel>
  );
}
