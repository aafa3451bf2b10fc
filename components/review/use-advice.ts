'use client';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Advice } from '@/lib/api/advice';
import { noAdvice } from '@/lib/api/advice-rules';
import { checkSyntax } from '@/lib/data/editing/syntax/check';
import { adviceQuery, type AdviceSubject } from '@/lib/queries/advice';

export interface LoadedAdvice extends Advice {
  readonly isPending: boolean;
  /** Identifies the change that the advice is for, so that a pending confirmation never applies to a different change. */
  readonly key: string;
}

/** A value whose syntax the browser checks itself, because a direct write sends it to the server only after confirmation. */
interface WrittenText {
  readonly path: string;
  readonly shape: string;
  readonly text: string;
}

const typingPauseMs = 250;

async function syntaxOf(texts: readonly WrittenText[]): Promise<Advice['syntax']> {
  const problems = await Promise.all(texts.map(({ shape, text }) => checkSyntax(shape, text)));
  return problems.flatMap((problem, at) => (problem === null ? [] : { path: texts[at]!.path, problem }));
}

/**
 * Loads the server's warnings about a change, and checks the syntax of `texts`. With `isTyped`, it waits for a pause in the
 * typing, and keeps the previous advice until then.
 */
export function useAdvice(
  cluster: string,
  subject: AdviceSubject,
  texts: readonly WrittenText[] = [],
  isTyped = false,
): LoadedAdvice {
  const key = JSON.stringify([subject, texts]);
  const [settled, setSettled] = useState(key);
  useEffect(() => {
    const timer = isTyped ? setTimeout(() => setSettled(key), typingPauseMs) : undefined;
    return () => clearTimeout(timer);
  }, [key, isTyped]);
  const enabled = !isTyped || settled === key;
  const options = { enabled, placeholderData: isTyped ? keepPreviousData : undefined };
  const remote = useQuery({ ...adviceQuery(cluster, subject), ...options });
  const local = useQuery({
    queryKey: ['syntax', texts],
    queryFn: () => syntaxOf(texts),
    staleTime: Infinity,
    gcTime: 0,
    ...options,
  });
  const advice = remote.data ?? noAdvice;
  return {
    ...advice,
    syntax: [...advice.syntax, ...(local.data ?? [])],
    isIncomplete: advice.isIncomplete || local.isError,
    isPending:
      !enabled || [remote, local].some((one) => one.isPending || one.isFetching || one.isPlaceholderData),
    key,
  };
}
