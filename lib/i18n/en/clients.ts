export const clients = {
  unknown: 'Unknown client',
} as const;
