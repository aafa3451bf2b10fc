import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { AddProtobufFiles, SetProtobufPath } from '@/lib/api/protobuf';
import { api, apiQuery } from './api';
import { nodesKey } from './tree-keys';

/** A cluster's protobuf definitions and path rules, which all users share. */

const protobufQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/protobuf', { cluster });

export function useProtobuf(cluster: string) {
  return useQuery({
    ...protobufQuery(cluster),
    staleTime: 0,
  });
}

export type ProtobufChange =
  | { readonly add: AddProtobufFiles }
  | { readonly remove: string }
  | { readonly set: SetProtobufPath };

export function useChangeProtobuf(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (change: ProtobufChange) => {
      if ('add' in change) return api('POST clusters/[cluster]/protobuf', { cluster, body: change.add });
      if ('set' in change) return api('PUT clusters/[cluster]/protobuf', { cluster, body: change.set });
      return api('DELETE clusters/[cluster]/protobuf', { cluster, query: { name: change.remove } });
    },
    onSuccess: async (now) => {
      client.setQueryData(protobufQuery(cluster).queryKey, now);
      // Each znode's response names the message of its value.
      await client.invalidateQueries({ queryKey: nodesKey(cluster) });
    },
  });
}
