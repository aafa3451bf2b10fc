/**
 * Whether a secret is an unexpanded `${NAME}`, alone or after `user:`. If it were used, anyone who has seen the file
 * would know the password.
 */
export const isPlaceholder = (secret: string): boolean => /^(?:[^:]*:)?\$\{[^{}]+\}$/.test(secret.trim());
