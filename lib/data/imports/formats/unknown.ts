import type { ApiError } from '@/lib/api/errors';
import { storeInsteadError } from '../imported';

const known =
  'backups by this console, CSV files with the columns path and value, zip files and folders, backups by ZooNavigator, zkui, zk_shell, zoocreeper and NiFi, and settings as .properties, .env, YAML or JSON';

/** `why` is a clause without a full stop. */
export function unknownFormat(why: string): ApiError {
  return storeInsteadError(`${why}. Supported formats: ${known}`);
}
