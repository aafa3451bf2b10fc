/**
 * Longer lines get no highlighting, folds or distant bracket matching. The editor renders thousands of their characters
 * at once, and would create an element for each token on every keystroke.
 */
export const longLineCharacters = 10_000;
