// `npm start` with a build that lasts until SIGUSR2. The console that it then serves is the one that is already built.
import * as build from '../../lib/launch/build.ts';
import type * as Launcher from '../../lib/launch/main.ts';

function buildConsole(stop: AbortSignal) {
  return new Promise<void>((resolve, reject) => {
    stop.addEventListener('abort', () => reject(new Error('Stopped while building.')));
    process.once('SIGUSR2', () =>
      process.env.BUILD_FAILS ? reject(new Error('The build failed.')) : resolve(),
    );
    console.log('The build is held.');
  });
}

const { main } = (await import(build.launcherUrl)) as typeof Launcher;
await main(process.argv.slice(2), { ...build, isConsoleBuilt: () => false, buildConsole });
