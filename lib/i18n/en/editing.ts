export const editing = {
  discard: 'Discard',
} as const;
