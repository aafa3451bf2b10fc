'use client';

import { useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { nullAfterReport } from '@/lib/base/failed-loads';
import { checkSyntax, hasSyntax, type LocatedProblem } from '@/lib/data/editing/syntax/check';
import type { Shape } from '@/lib/data/formats/shape';

interface SyntaxErrorNote {
  /** A translated sentence that names the position. */
  readonly message: string;
  /** From 1. */
  readonly line: number;
  /** From 0. */
  readonly column: number;
}

export function useSyntaxMessage(): (problem: LocatedProblem) => string {
  const t = useTranslations('editor.syntax');
  return useCallback(
    ({ code, subject, line, column, firstLine = line }) =>
      t('at', {
        line: String(line),
        column: String(column + 1),
        problem: t(code, { subject, first: String(firstLine) }),
      }),
    [t],
  );
}

/** The first syntax error of a text. Undefined while the text is being checked. */
export function useSyntaxError(shape: Shape, text: string): SyntaxErrorNote | null | undefined {
  const messageOf = useSyntaxMessage();
  const [checked, setChecked] = useState<{ shape: Shape; text: string; problem: LocatedProblem | null }>();
  useEffect(() => {
    const check = new AbortController();
    void checkSyntax(shape, text, check.signal)
      // A parser that fails to load must not prevent saving.
      .catch(nullAfterReport)
      .then((problem) => check.signal.aborted || setChecked({ shape, text, problem }));
    return () => check.abort();
  }, [shape, text]);
  const problem = checked?.shape === shape && checked.text === text ? checked.problem : undefined;
  const note = useMemo(
    () => problem && { message: messageOf(problem), line: problem.line, column: problem.column },
    [problem, messageOf],
  );
  return hasSyntax(shape) ? note : null;
}
