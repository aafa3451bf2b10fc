import path from 'node:path';
import { StartupError } from './startup-error';

/**
 * Returns the default data folder of an installed Zoodeck: the platform's folder for user data. A relative
 * XDG_DATA_HOME is ignored, as its specification requires.
 */
export function userDataDir(
  platform: NodeJS.Platform,
  env: Readonly<Record<string, string | undefined>>,
  home: () => string,
): string {
  if (platform === 'win32') {
    return path.win32.join(env.LOCALAPPDATA || path.win32.join(homeOf(home), 'AppData', 'Local'), 'Zoodeck');
  }
  if (platform === 'darwin') {
    return path.posix.join(homeOf(home), 'Library', 'Application Support', 'Zoodeck');
  }
  const named = env.XDG_DATA_HOME ?? '';
  const folder = path.posix.isAbsolute(named) ? named : path.posix.join(homeOf(home), '.local', 'share');
  return path.posix.join(folder, 'zoodeck');
}

/** A user id without an account, as is common in containers, has no home folder. */
function homeOf(home: () => string): string {
  try {
    return home();
  } catch (cause) {
    throw new StartupError('This user has no home folder. Name a data folder with --data or ZOODECK_DATA.', {
      cause,
    });
  }
}
