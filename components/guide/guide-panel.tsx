'use client';

import { useQuery } from '@tanstack/react-query';
import { ChevronRight, X } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useEffect, useRef } from 'react';
import { useLocale } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { GuideResponse } from '@/lib/api/guide';
import { isSceneId, sceneOf, type SceneId } from '@/lib/api/scenes';
import { useGuide } from '@/lib/queries/guide';
import { setGuidePosition, type GuidePosition } from '@/lib/queries/guide-position';
import { pagePaths } from '@/lib/queries/paths';
import { SceneView } from './scene-view';
import { loadTexts, sceneTexts, type GuideTexts } from './texts';

export interface GuidePanelProps {
  readonly cluster: string;
  readonly place: NonNullable<GuidePosition>;
}

/** A column next to the page, or a sheet below it on a phone. The page stays fully usable. */
export function GuidePanel({ cluster, place }: GuidePanelProps) {
  const locale = useLocale();
  const { data: texts } = useQuery({
    queryKey: ['guideTexts', locale],
    queryFn: () => loadTexts(locale),
    staleTime: Infinity,
  });
  const guide = useGuide(cluster);
  return (
    <aside
      aria-label={texts?.title}
      className="flex max-h-[46dvh] shrink-0 flex-col border-t border-line-strong bg-surface md:max-h-none md:w-88 md:border-t-0 md:border-l md:border-line"
    >
      {texts === undefined || (guide.data === undefined && guide.error === null) ? (
        <Skeleton className="m-4 h-24" />
      ) : guide.data === undefined ? (
        <div className="p-3">
          <ErrorNote error={guide.error} onRetry={() => void guide.refetch()} />
        </div>
      ) : (
        <Loaded cluster={cluster} place={place} texts={texts} guide={guide.data} />
      )}
    </aside>
  );
}

interface LoadedProps extends GuidePanelProps {
  readonly texts: GuideTexts;
  readonly guide: GuideResponse;
}

function Loaded({ cluster, place, texts, guide }: LoadedProps) {
  const router = useRouter();
  const heading = useRef<HTMLHeadingElement>(null);
  const scene = isSceneId(place) && guide.scenes.includes(place) ? place : null;
  // Move the focus to the heading when the guide or a scene opens.
  useEffect(() => heading.current?.focus(), [scene]);
  const open = (next: SceneId): void => {
    setGuidePosition(cluster, next);
    router.push(pagePaths[sceneOf(next).page](cluster));
  };
  return (
    <>
      <header className="flex items-center gap-2 border-b border-line py-1.5 pr-1.5 pl-4">
        <h2 ref={heading} tabIndex={-1} className="grow text-md outline-none">
          {scene === null ? texts.title : sceneTexts(texts, scene).title}
        </h2>
        <IconButton icon={X} label={texts.close} onClick={() => setGuidePosition(cluster, null)} />
      </header>
      <div className="min-h-0 grow overflow-y-auto px-4 py-3">
        {scene === null ? (
          <SceneList texts={texts} ids={guide.scenes} onOpen={open} />
        ) : (
          <SceneView key={scene} cluster={cluster} scene={scene} texts={texts} guide={guide} onOpen={open} />
        )}
      </div>
    </>
  );
}

interface SceneListProps {
  readonly texts: GuideTexts;
  readonly ids: readonly SceneId[];
  readonly onOpen: (scene: SceneId) => void;
}

function SceneList({ texts, ids, onOpen }: SceneListProps) {
  return (
    <>
      <p className="text-ink-2">{texts.intro}</p>
      <ul className="-mx-2 mt-2">
        {ids.map((id) => {
          const { title, summary } = sceneTexts(texts, id);
          return (
            <li key={id}>
              <button
                type="button"
                onClick={() => onOpen(id)}
                className="flex w-full items-center gap-2 rounded-base px-2 py-1.5 text-left hover:bg-hover"
              >
                <span className="grow">
                  <span className="block font-medium">{title}</span>
                  <span className="block text-xs text-ink-2">{summary}</span>
                </span>
                <ChevronRight aria-hidden size={14} className="shrink-0 text-ink-3" />
              </button>
            </li>
          );
        })}
      </ul>
      {!ids.some((id) => sceneOf(id).sample) && <p className="mt-2 text-xs text-ink-2">{texts.more}</p>}
    </>
  );
}
