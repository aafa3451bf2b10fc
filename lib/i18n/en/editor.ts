export const editor = {
  find: 'Find',
} as const;
