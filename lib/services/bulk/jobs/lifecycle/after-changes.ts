/** An error's message describes one request. For a job that has made changes, its claim that nothing happened is false. Pure. */
export const afterChanges = (message: string): string =>
  message
    .replace(/^Nothing was changed, because/, 'The job cannot continue, because')
    .replace(/; nothing was (changed|sent)| Nothing was changed\./g, '');
