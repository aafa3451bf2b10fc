/** Texts that are English in the API and in stored data, and that the pages translate. */
export const apiTexts = {
  bundledEnsemble: 'Bundled ensemble',
  bundledServer: 'Bundled server',
  reasons: {
    startSample: 'start the sample',
    removeSample: 'remove the sample',
    guidedScene: 'guided scene',
    emergency: 'Emergency: {reason}',
  },
  /** Only other languages show these, around the server's English message. */
  markdownFence:
    'The text is inside a Markdown code fence. Remove the fence lines (``` or ~~~) and any text outside them.',
  original: 'Details (in English)',
  titled: '{title}: {detail}',
} as const;
