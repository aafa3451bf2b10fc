'use client';

import type { ComponentType } from 'react';
import { lazyComponent } from '@/components/ui/lazy';
import { onDemand, type OnDemand } from '@/components/ui/on-demand';
import { Skeleton } from '@/components/ui/panel';
import type { CodeEditorProps } from './code-editor';

// CodeMirror is large, so it is loaded only when a value is edited or compared.

export function EditorSkeleton() {
  return (
    <div className="flex flex-col gap-2 p-3">
      <Skeleton className="h-3.5 w-2/3" />
      <Skeleton className="h-3.5 w-1/2" />
      <Skeleton className="h-3.5 w-3/5" />
    </div>
  );
}

export const LazyHexValue = lazyComponent(
  () => import('./hex/hex-value').then((module) => module.default),
  EditorSkeleton,
);
export const LazyDiffView = lazyComponent(
  () => import('./diff-view').then((module) => module.default),
  EditorSkeleton,
);
export const LazyFieldsView = lazyComponent(
  () => import('./fields/fields-view').then((module) => module.default),
  EditorSkeleton,
);

export const codeEditor: OnDemand<{ readonly CodeEditor: ComponentType<CodeEditorProps> }> = onDemand(
  () => import('./code-editor'),
);
