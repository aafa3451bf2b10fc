'use client';

import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { useSavedToast } from '@/components/editing/use-saved-toast';
import { useReadablePath } from '@/components/ui/readable-path';
import { useSubmittedToast } from '@/components/ui/submit-fields';
import { sameAcl } from '@/lib/api/acl-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import { encodingFinder } from '@/lib/data/values/encodings';
import { codecOf } from '@/lib/data/values/text-codec';
import { encodingsQuery } from '@/lib/queries/encodings';
import { useSubmission } from '@/lib/queries/submission';
import { createModesQuery, missingParentsQuery, useCreateNode } from '@/lib/queries/znodes';
import { aclOf, ancestorOf, isSequential, createRequestOf, lackedIn, targetPath } from './create-form';
import type { CreateFormState } from './use-create-form';

export interface CreateDialogProps {
  readonly cluster: ClusterInfo;
  readonly parent: string;
  /** The initial name, when a missing znode is being created. */
  readonly name?: string;
  readonly onClose: () => void;
  readonly onCreated: (path: string) => void;
}

export interface Confirmation {
  /** The form's `lookupPath`. */
  readonly path: string;
  /** The missing parents that the dialog named when the user confirmed. */
  readonly named: readonly string[];
}

/** Creates the znode, or submits its creation if one of the paths needs approval. Closes the dialog on success. */
export function useCreate(
  { cluster, parent, onClose, onCreated }: CreateDialogProps,
  state: CreateFormState,
) {
  const t = useTranslations('node.create');
  const readable = useReadablePath();
  const client = useQueryClient();
  const { form } = state;
  const { reason } = form;
  // The final name of an empty or sequential znode is unknown. With `*` in its place, only rules that cover any child match.
  const named = form.name === '' || isSequential(form.mode) ? { ...form, name: `${form.name}*` } : form;
  const submission = useSubmission(cluster, [...state.missing, targetPath(parent, named)]);
  if (submission.reason !== reason) submission.setReason(reason);
  const announce = useSubmittedToast();
  const report = useSavedToast(cluster.id);
  const direct = useCreateNode(cluster.id);
  const finish = ({ path, change }: { readonly path: string; readonly change: number | null }): void => {
    onClose();
    state.discard();
    if (submission.mode === 'request') return announce('request', path);
    report({ title: t('created', { path: readable(path) }), path, change, reason });
    onCreated(path);
  };
  const create = useMutation({
    // Enter can be faster than the form's lookups, and the parents, their ACL or the encoding may have changed since them.
    mutationFn: async ({ path: lookupPath, named: namedParents }: Confirmation) => {
      const { missing } = await client.fetchQuery(missingParentsQuery(cluster.id, lookupPath));
      if (missing.some((path) => !namedParents.includes(path))) return 'parentsUnnamed';
      const ancestor = ancestorOf(lookupPath, missing);
      const copiesAcl = (form.acl ?? 'parent') === 'parent';
      const modes = copiesAcl ? await client.fetchQuery(createModesQuery(cluster.id, ancestor)) : null;
      const acl = aclOf(form.acl, modes?.parentAcl);
      if (acl === null) return 'incomplete';
      const shown = ancestor === state.ancestor ? aclOf(form.acl, state.parentAcl) : null;
      if (shown !== null && !sameAcl(shown, acl)) return 'aclChanged';
      const { paths } = await client.fetchQuery({ ...encodingsQuery(cluster.id), staleTime: 0 });
      const codec = await codecOf(encodingFinder(paths)(lookupPath));
      const hasText = form.notation === 'text' && form.data !== '';
      if (hasText && codec.encoding !== (state.encoding ?? 'utf-8')) return 'encodingUnnamed';
      if (lackedIn(form, codec) !== null) return 'incomplete';
      const request = createRequestOf(parent, form, missing.length > 0, acl, codec);
      if (submission.mode === 'direct')
        return direct.mutateAsync({ ...request, parentsBelow: ancestor, reason });
      await submission.submit({ op: 'create', path: request.path, data: request.data, acl: request.acl });
      return { path: request.path, change: null };
    },
    onSuccess: (result) => typeof result !== 'string' && finish(result),
    onError: (error) => {
      // The response was lost, but the console may have found the znode afterwards.
      const check = outcomeCheckOf(error);
      if (check?.found === 'applied' && check.path !== null) finish({ path: check.path, change: null });
    },
  });
  return { submission: { ...submission, setReason: (text: string) => state.set({ reason: text }) }, create };
}
