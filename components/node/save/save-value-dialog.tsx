'use client';

import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { DraftReview } from '@/components/editing/draft-review';
import { useMerge } from '@/components/editing/use-merge';
import { useSave, type Save, type SaveTarget } from '@/components/editing/use-save';
import { Note } from '@/components/review/note';
import { useAdvice, type LoadedAdvice } from '@/components/review/use-advice';
import { CommandLines } from '@/components/ui/equivalent-commands';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { IntendedWrite } from '@/lib/api/advice';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { AclEntry, StatView } from '@/lib/api/common';
import { reportFailedLoad } from '@/lib/base/failed-loads';
import type { ZnodeIdentity } from '@/lib/data/editing/edit';
import { toBase64 } from '@/lib/data/values/bytes';
import { nodeName } from '@/lib/protocol/path';
import type { DraftKey } from '@/lib/queries/draft-store';
import { useIsCurrentEncoding } from '@/lib/queries/encodings';
import { useCreateNode, useSetData } from '@/lib/queries/znodes';
import { setCommands } from '@/lib/shell/changes';
import { decodingOf, type Draft } from '../value/draft';
import type { CaretPosition } from '../value/reader/caret-position';
import type { ValueDraft } from '../value/use-value-draft';
import { ChangeView } from './change-view';
import type { Value } from './value-merger';
import { reviewOf, syntaxInputOf, type ValueReview } from './value-review';

export interface SaveValueDialogProps {
  readonly cluster: ClusterInfo;
  readonly draftKey: DraftKey;
  readonly draft: Draft;
  readonly target: SaveTarget;
  /** The last known ACL. A deleted znode is created with it, so that nobody gains access. */
  readonly acl: AclEntry[] | null;
  readonly onRebase: ValueDraft['rebase'];
  readonly onGoTo: (position: CaretPosition) => void;
  readonly onClose: () => void;
}

/** Pixels between the top of the editor and the line of a syntax error. */
const errorMarginPx = 72;

export function SaveValueDialog(props: SaveValueDialogProps) {
  const { draft, onClose } = props;
  const t = useTranslations('editing.value');
  const toast = useToast();
  const save = useSave(props.cluster, props.draftKey, props.target, onClose);
  const { node } = save;
  const [prepared, setPrepared] = useState<{ review: ValueReview; draft: Draft; node: Save['node'] } | null>(
    null,
  );
  const fail = useEffectEvent((error: Error | null) => {
    // The editor shows why a text cannot be encoded.
    if (!reportFailedLoad(error))
      toast({
        id: 'review',
        title: t(error === null ? 'notEncodable' : 'reviewFailed'),
        detail: error?.message,
      });
    onClose();
  });
  useEffect(() => {
    let isStale = false;
    reviewOf(draft, node).then(
      (review) => !isStale && (review === null ? fail(null) : setPrepared({ review, draft, node })),
      (error: Error) => !isStale && fail(error),
    );
    return () => {
      isStale = true;
    };
  }, [draft, node]);
  const { path } = draft;
  const write: IntendedWrite =
    node === null ? { op: 'create', path, acl: props.acl ?? undefined } : { op: 'set', path };
  const loaded = useAdvice(props.cluster.id, [write], [syntaxInputOf(draft)]);
  // A deleted znode cannot be read again.
  const isCurrent = useIsCurrentEncoding(props.cluster.id, path, draft.encoding) || node === null;
  const advice = { ...loaded, isPending: loaded.isPending || !isCurrent, key: loaded.key + draft.encoding };
  if (prepared === null) return null;
  const isBusy = save.isBusy || prepared.draft !== draft || prepared.node !== node;
  return <Review {...props} {...prepared.review} save={{ ...save, isBusy }} advice={advice} />;
}

interface ReviewProps extends SaveValueDialogProps, ValueReview {
  readonly save: Save;
  readonly advice: LoadedAdvice;
}

function Review(props: ReviewProps) {
  const { cluster, draft, save, edit, current, advice, acl } = props;
  const syntax = advice.syntax[0]?.problem ?? null;
  const name = useReadablePath()(nodeName(draft.path) || '/');
  const [isProtected, setProtected] = useState(false);
  const t = useTranslations('node.save');
  const editing = useTranslations('editing');
  const merge = useMerge(props.merger, edit, current);
  const { content } = merge.plan;
  const write = useWrite(save, current, (isProtected && advice.parentAcl) || acl);
  const how = useMemo(() => ({ ...decodingOf(draft), form: draft.open.form }), [draft]);
  const { version } = current ?? edit.base;
  const commands = useMemo(() => setCommands(draft.path, content, version), [draft.path, content, version]);
  const currentLabel = t('before', { version: String(version) });
  // Members show a hash as `x` to clients without the Admin permission.
  const isAclKnown = acl?.every(({ scheme, id }) => scheme !== 'digest' || !id.endsWith(':x')) === true;
  const goToError = syntax && {
    label: editing('value.goToError'),
    run: () => props.onGoTo({ line: syntax.line, column: syntax.column, top: errorMarginPx }),
  };
  return (
    <DraftReview
      save={save}
      edit={edit}
      current={current}
      merge={merge}
      advice={{ ...advice, exposed: advice.exposed && { ...advice.exposed, isProtected } }}
      onParentAcl={setProtected}
      texts={{
        title: t(draft.replaces === true ? 'replaceTitle' : draft.toNull ? 'setNullTitle' : 'title', {
          name,
        }),
        deleted: editing(isAclKnown ? 'value.recreate' : 'value.unknownAcl'),
        confirm:
          current === null ? t('recreate') : syntax === null ? t('confirm') : editing('value.saveAnyway'),
      }}
      isBlocked={current === null && !isAclKnown}
      instead={goToError}
      showChange={(before, after, whose) => (
        <ChangeView
          before={before}
          after={after}
          beforeLabel={
            whose === 'theirs' || current?.content === undefined ? editing('merge.base') : currentLabel
          }
          afterLabel={whose === 'theirs' ? currentLabel : t('after')}
          shape={draft.shape}
          how={how}
        />
      )}
      options={
        draft.replaces === true &&
        current !== null && <Note text={t(content?.length === 0 ? 'replacesWithEmpty' : 'replaces')} />
      }
      details={current && <CommandLines cluster={cluster} list={commands} />}
      onWrite={write}
      onContinue={() => void props.onRebase(save.node!, content).then(props.onClose)}
    />
  );
}

/** Replaces the value of `current`, or creates the znode if it is null. */
function useWrite(save: Save, current: ZnodeIdentity | null, acl: AclEntry[] | null): (value: Value) => void {
  const t = useTranslations('node.save');
  const { cluster, path } = save.key;
  const setData = useSetData(cluster);
  const create = useCreateNode(cluster);
  const titleOf = (stat: StatView | null): string =>
    t('saved', { version: String(stat?.version ?? (current === null ? 0 : current.version + 1)) });
  return (value) => {
    const data = value === null ? null : toBase64(value);
    if (current === null) {
      const direct = (reason: string) => create.mutateAsync({ path, data, acl, mode: 'persistent', reason });
      return void save.send({ change: { op: 'create', path, data, acl }, direct, titleOf });
    }
    const change = { path, data, version: current.version, czxid: current.czxid };
    void save.send({
      change: { op: 'set', ...change },
      direct: (reason) => setData.mutateAsync({ ...change, reason }),
      titleOf,
    });
  };
}
