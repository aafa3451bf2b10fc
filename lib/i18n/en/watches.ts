export const watches = {
  title: 'Watches',
} as const;
