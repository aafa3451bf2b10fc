'use client';

import { CircleGauge, PencilLine, Terminal } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Select } from '@/components/ui/select';
import type { ChangeRefusal } from '@/lib/api/clusters';
import { costOf, supportsWord, offeredWords, type FourLetterWord } from '@/lib/api/four-letter-words';

export interface WordListProps {
  readonly word: FourLetterWord;
  readonly refusal: ChangeRefusal | null;
  /** The member is ClickHouse Keeper. */
  readonly isKeeper: boolean;
  readonly onChange: (word: FourLetterWord) => void;
}

const icons = { plain: Terminal, expensive: CircleGauge, mutating: PencilLine } as const;
const costs = ['plain', 'expensive', 'mutating'] as const;

/** Lists the four-letter words with their descriptions, grouped by cost. Phones get a select instead. */
export function WordList({ word, refusal, isKeeper, onChange }: WordListProps) {
  const t = useTranslations('commands');
  const offered = offeredWords.filter((item) => supportsWord(isKeeper, item));
  const groups = costs
    .filter((cost) => refusal === null || cost !== 'mutating')
    .map((cost) => ({ cost, words: offered.filter((item) => costOf(item) === cost) }));
  return (
    <>
      <Select
        label={t('word')}
        value={word}
        onChange={onChange}
        className="w-full md:hidden"
        options={groups.flatMap(({ words }) =>
          words.map((item) => ({
            value: item,
            label: (
              <>
                <span className="font-mono text-xs">{item}</span>{' '}
                <span className="text-ink-2">{t(`does.${item}`)}</span>
              </>
            ),
          })),
        )}
      />
      <nav
        aria-label={t('words')}
        className="hidden flex-col gap-3 rounded-base border border-line bg-surface p-2 md:flex"
      >
        {groups.map(({ cost, words }) => {
          const Icon = icons[cost];
          return (
            <section key={cost}>
              <h2 className="flex items-center gap-1.5 px-2 py-1 text-xs font-medium text-ink-3">
                <Icon aria-hidden size={12} />
                {t(`groups.${cost}`)}
              </h2>
              <ul>
                {words.map((item) => (
                  <li key={item}>
                    <button
                      type="button"
                      aria-current={item === word || undefined}
                      onClick={() => onChange(item)}
                      className={cx(
                        'flex h-7 w-full items-center gap-2.5 rounded-base px-2 text-left hover:bg-hover',
                        item === word && '!bg-selected',
                      )}
                    >
                      <span className="font-mono text-xs font-medium">{item}</span>
                      <span className="truncate text-xs text-ink-2">{t(`does.${item}`)}</span>
                    </button>
                  </li>
                ))}
              </ul>
            </section>
          );
        })}
        {refusal !== null && <p className="px-2 pb-1 text-xs text-ink-3">{t(`${refusal}Note`)}</p>}
      </nav>
    </>
  );
}
