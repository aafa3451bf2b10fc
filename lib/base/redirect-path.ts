/** Returns a safe redirect target after login: a path in the console (without the base path), never another site. */
export function safeRedirectPath(text: string | null | undefined): string {
  // Browsers read "\" as "/", drop tabs and line breaks, and treat "//host" as another site.
  if (typeof text !== 'string' || !/^\/(?![/\\])[^\\\p{Cc}]*$/u.test(text) || text.length > 8_000) return '/';
  return /^\/(api|login|logged-out)(\/|\?|#|$)/.test(text) ? '/' : text;
}
