'use client';

import { Fragment, memo, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import { CopyButton } from '@/components/ui/values';
import type { terminal } from '@/lib/i18n/en/terminal';
import { CommandError } from '@/lib/shell/words';
import type { JobOutput, TerminalNote, Output } from './commands/context';
import { usages } from './commands/help';
import type { TerminalEntry } from './commands/terminal';

export type JobBrief = ComponentType<JobOutput>;

const mono = 'font-mono whitespace-pre-wrap wrap-anywhere';

function OutputLink({ href, text }: { readonly href: string; readonly text: string }) {
  return (
    <Link href={href} className="link">
      {text}
    </Link>
  );
}

export function NoteText({ note, values, href }: TerminalNote) {
  const t = useTranslations('terminal');
  return (
    <>
      {t(`notes.${note}`, values as never)}{' '}
      {href !== undefined && <OutputLink href={href} text={t('open')} />}
    </>
  );
}

function Help({ names }: { readonly names: readonly string[] }) {
  const t = useTranslations('terminal');
  const rows = names.map((name) => [
    `${name} ${usages.get(name)}`,
    t(`does.${name as keyof typeof terminal.does}`),
  ]);
  if (names.length > 1) rows.push(['srvr [host:port]', t('words')]);
  return (
    <dl className="grid gap-x-4 md:grid-cols-[fit-content(50%)_1fr]">
      {rows.map(([usage, does]) => (
        <Fragment key={usage}>
          <dt className={mono}>{usage}</dt>
          <dd className="text-ink-2 max-md:mb-1">{does}</dd>
        </Fragment>
      ))}
    </dl>
  );
}

function OutputView({ output, jobBrief: Job }: { readonly output: Output; readonly jobBrief: JobBrief }) {
  if ('help' in output) return <Help names={output.help} />;
  if ('job' in output)
    return (
      <div className="my-1 max-w-3xl rounded-base border border-line p-2">
        <Job {...output} />
      </div>
    );
  if ('note' in output)
    return (
      <p className="text-ink-2 wrap-anywhere">
        <NoteText {...output} />
      </p>
    );
  if ('text' in output)
    return (
      <p className={output.hasColumns ? 'font-mono whitespace-pre' : mono}>
        {output.text.map((span, index) =>
          typeof span === 'string' ? span : <OutputLink key={index} {...span} />,
        )}
      </p>
    );
  if (output.failure instanceof CommandError)
    return <p className={`${mono} line-clamp-6 text-danger-text`}>{output.failure.message}</p>;
  return <ErrorNote error={output.failure} className="my-1 max-w-3xl" />;
}

export const EntryView = memo(function EntryView(props: {
  readonly entry: TerminalEntry;
  readonly jobBrief: JobBrief;
}) {
  const t = useTranslations('terminal');
  const { line, copy, outputs } = props.entry;
  return (
    <div className="py-1">
      {line !== null && (
        <div className="flex items-start gap-2">
          <span aria-hidden className="font-mono text-ink-3 select-none">
            ›
          </span>
          <kbd className={`${mono} min-w-0 font-semibold`}>{line}</kbd>
          {copy !== null && (
            <CopyButton text={copy} what={t(copy.startsWith('zkCli') ? 'forZkCli' : 'forShell')} />
          )}
        </div>
      )}
      {outputs.map((output, index) => (
        <OutputView key={index} output={output} jobBrief={props.jobBrief} />
      ))}
    </div>
  );
});
