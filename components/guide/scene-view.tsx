'use client';

import { ArrowLeft, Eye } from 'lucide-react';
import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import { useLocale } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import type { GuideResponse, SceneRun } from '@/lib/api/guide';
import { sceneOf, type SceneId } from '@/lib/api/scenes';
import { usePlay } from '@/lib/queries/guide';
import { setGuidePosition } from '@/lib/queries/guide-position';
import { pagePaths } from '@/lib/queries/paths';
import { SceneStory } from './scene-story';
import { fill, sceneTexts, type GuideTexts } from './texts';

export interface SceneViewProps {
  readonly cluster: string;
  readonly scene: SceneId;
  readonly texts: GuideTexts;
  readonly guide: GuideResponse;
  readonly onOpen: (scene: SceneId) => void;
}

/** One scene: its introduction, the button that starts it, the observed steps and the explanation. */
export function SceneView({ cluster, scene, texts, guide, onOpen }: SceneViewProps) {
  const locale = useLocale();
  const play = usePlay(cluster);
  const story = useRef<HTMLDivElement>(null);
  const words = sceneTexts(texts, scene);
  // A newly opened scene ignores any run that has already ended.
  const [before] = useState(guide.run?.state === 'running' ? null : guide.run?.startedAt);
  const run = guide.run?.scene === scene && guide.run.startedAt !== before ? guide.run : null;
  const other = guide.run?.state === 'running' && run === null ? guide.run.scene : null;
  useShownZnode(cluster, run);
  const press = (what: Parameters<typeof play.mutate>[0]): void => {
    play.mutate(what);
    // The button disappears, so move the focus to the results.
    story.current?.focus();
  };
  return (
    <div className="flex flex-col gap-3">
      {run === null && <p>{words.what}</p>}
      <WhatToWatch cluster={cluster} scene={scene} texts={texts} />
      {play.error !== null && run?.state !== 'running' && <ErrorNote error={play.error} />}
      {other !== null && (
        <p className="text-ink-2">{fill(texts.busy, { title: sceneTexts(texts, other).title }, locale)}</p>
      )}
      <div ref={story} tabIndex={-1} role="log" aria-label={texts.happens} className="outline-none">
        {run !== null && <SceneStory run={run} texts={texts} />}
      </div>
      {run?.state === 'done' && (
        <>
          <Explained title={texts.why}>{words.why}</Explained>
          <Explained title={texts.use}>{words.use}</Explained>
        </>
      )}
      <div className="flex flex-wrap gap-2">
        <SceneButtons
          scene={scene}
          texts={texts}
          guide={guide}
          run={run}
          onOpen={onOpen}
          busy={play.isPending}
          onPress={press}
        />
        <Button tone="quiet" icon={ArrowLeft} onClick={() => setGuidePosition(cluster, '')}>
          {texts.all}
        </Button>
      </div>
    </div>
  );
}

interface SceneButtonsProps extends Omit<SceneViewProps, 'cluster'> {
  readonly run: SceneRun | null;
  readonly busy: boolean;
  readonly onPress: (what: { readonly play: SceneId } | 'cue' | 'end') => void;
}

function SceneButtons({ scene, texts, guide, run, busy, onPress, onOpen }: SceneButtonsProps) {
  const locale = useLocale();
  const words = sceneTexts(texts, scene);
  const { moments, cue } = sceneOf(scene);
  if (run?.state === 'running') {
    const waitsForUser = cue !== undefined && moments[run.moments.length] === cue;
    return (
      <>
        {waitsForUser && (
          <Button tone="primary" busy={busy} onClick={() => onPress('cue')}>
            {words.cue}
          </Button>
        )}
        <Button busy={busy && !waitsForUser} onClick={() => onPress('end')}>
          {texts.end}
        </Button>
      </>
    );
  }
  const next = run?.state === 'done' ? guide.scenes[guide.scenes.indexOf(scene) + 1] : undefined;
  return (
    <>
      <Button
        tone={run === null ? 'primary' : 'default'}
        busy={busy}
        disabled={guide.run?.state === 'running'}
        onClick={() => onPress({ play: scene })}
      >
        {run === null ? words.act : texts.again}
      </Button>
      {next !== undefined && (
        <Button tone="primary" onClick={() => onOpen(next)}>
          {fill(texts.next, { title: sceneTexts(texts, next).title }, locale)}
        </Button>
      )}
    </>
  );
}

/** Opens the scene's znode once, as soon as it exists. */
function useShownZnode(cluster: string, run: SceneRun | null): void {
  const router = useRouter();
  const before = useRef(run?.moments.length ?? 0);
  const count = run?.moments.length ?? 0;
  useEffect(() => {
    const isCreated = before.current === 0 && count > 0;
    before.current = count;
    if (isCreated && run !== null && sceneOf(run.scene).page === 'tree') {
      router.push(pagePaths.tree(cluster, String(run.moments[0]!.facts.path)));
    }
  }, [cluster, count, router, run]);
}

function Explained({ title, children }: { readonly title: string; readonly children: string }) {
  return (
    <section>
      <h3 className="text-sm">{title}</h3>
      <p className="text-ink-2">{children}</p>
    </section>
  );
}

/** Says what to watch, with a link to that page if the user has left it. */
function WhatToWatch({ cluster, scene, texts }: Pick<SceneViewProps, 'cluster' | 'scene' | 'texts'>) {
  const { page } = sceneOf(scene);
  const href = pagePaths[page](cluster);
  const isThere = usePathname() === href;
  return (
    <div className="flex gap-2 rounded-base bg-accent-soft px-3 py-2">
      <Eye aria-hidden size={16} className="mt-0.5 shrink-0 text-accent-text" />
      <div className="flex flex-col items-start gap-1.5">
        <p>
          <span className="sr-only">{texts.watch}: </span>
          {sceneTexts(texts, scene).watch}
        </p>
        {!isThere && (
          <Link href={href} className={buttonClass()}>
            {texts.goTo[page]}
          </Link>
        )}
      </div>
    </div>
  );
}
