import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type {
  NewUserRequest,
  PasswordChangeRequest,
  UsersResponse,
  UserUpdateRequest,
} from '@/lib/api/users';
import { api, apiQuery } from './api';

const usersQuery = apiQuery('GET settings/users', {});

export const useUsers = () => useQuery(usersQuery);

function useUsersMutation<Input>(mutationFn: (input: Input) => Promise<UsersResponse>) {
  const client = useQueryClient();
  return useMutation({ mutationFn, onSuccess: (users) => client.setQueryData(usersQuery.queryKey, users) });
}

export const useNewUser = () =>
  useUsersMutation((body: NewUserRequest) => api('POST settings/users', { body }));

export const useUserUpdate = (name: string) =>
  useUsersMutation((body: UserUpdateRequest) => api('PUT settings/users/[name]', { name, body }));

export const useUserRemoval = () =>
  useUsersMutation((name: string) => api('DELETE settings/users/[name]', { name }));

export const usePasswordChange = () =>
  useMutation({
    mutationFn: (body: PasswordChangeRequest) => api('PUT me/password', { body }),
  });

export const useRoles = () => useQuery(apiQuery('GET settings/roles', {}));
