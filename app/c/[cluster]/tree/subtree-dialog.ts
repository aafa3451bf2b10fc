import type { AclChangeForm } from '@/components/acl/change-form';
import type { JobRequest, JobView } from '@/lib/api/jobs';

/** The open dialog for an action on one or more subtrees. */
export type SubtreeDialog =
  | {
      readonly kind: 'job';
      readonly cluster: string;
      readonly request: JobRequest;
      /** The user has already confirmed, so the plan is shown only if it has something to warn about. */
      readonly isConfirmed?: boolean;
      /** The row of the tree that takes the place of the deleted ones. */
      readonly successor?: string | null;
      /** The reason that the user has already entered. */
      readonly reason?: string;
      /** The form dialog that Back returns to, with the user's input. */
      readonly back?: SubtreeDialog;
      readonly onApplied?: (view: JobView) => void;
    }
  | {
      readonly kind: 'copy';
      readonly from: { readonly cluster: string; readonly paths: readonly string[] };
      readonly isMove: boolean;
      /** The znode of the page's cluster on which the paths were pasted or dropped. Null asks for a destination. */
      readonly at: string | null;
    }
  | { readonly kind: 'acl'; readonly paths: readonly string[]; readonly form: Partial<AclChangeForm> }
  | { readonly kind: 'cleanup'; readonly path: string }
  | { readonly kind: 'quota'; readonly path: string }
  | { readonly kind: 'import'; readonly path: string };

export function deletionOf(
  cluster: string,
  paths: readonly string[],
  successor: string | null,
): SubtreeDialog {
  return { kind: 'job', cluster, request: { kind: 'deleteTree', paths: [...paths] }, successor };
}
