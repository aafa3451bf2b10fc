/** The page that the launcher serves during a build (lib/launch/start-page.ts). */
export const startPage = {
  title: 'Zoodeck is starting',
  intro:
    'The console is built at the first start and after each update. That takes about a minute. This page then opens it.',
  openIntro: 'A million znodes load in a few seconds. This page then opens the console.',
  steps: {
    snapshot: 'Load the snapshot',
    build: 'Build the console',
    members: 'Start the bundled ZooKeeper',
    console: 'Open the console',
  },
  states: { done: 'Done', running: 'In progress', waiting: 'Waiting' },
  elapsed: 'Elapsed time',
  failedTitle: 'Zoodeck could not start',
  failed: 'The terminal shows the reason. Fix it and run npm start again; this page then continues.',
  stoppedTitle: 'Zoodeck is not running',
  stopped: 'The start was interrupted. Run npm start again; this page then continues.',
  silentTitle: 'Zoodeck does not respond',
  silent: 'This page is reconnecting. If that takes long, check your network and the terminal.',
} as const;
