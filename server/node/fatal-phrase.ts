import { ConfigError } from '@/server/config/errors';
import { ElectionPortError } from '@/server/election/connections';
import { FolderAccessError, FolderInUseError, ioException, StorageError } from '@/server/storage/errors';
import { bindException } from '@/server/transport/connect-phrases';
import { CredentialsError } from '@/server/transport/credentials-error';
import { exitAdminServer, RunFailure, ServerFailure } from './server-failure';

/** What Apache's server logs when the same error ends it: its message, and the exception below that. */

const exiting = (what: string): string => `${what}, exiting abnormally`;
const unexpected = exiting('Unexpected exception');

/** The error, followed by its causes. */
const chainOf = (error: unknown): Error[] => (error instanceof Error ? [error, ...chainOf(error.cause)] : []);

function configPhrase({ source, faults }: ConfigError): string {
  if (source === 'The command line') return exiting('Invalid arguments');
  const text = faults.join('\n');
  const unlisted = /myid says (\d+), but the server list/.exec(text)?.[1];
  if (unlisted !== undefined)
    return `${exiting('Invalid config')}: RuntimeException: My id ${unlisted} not in the peer list`;
  if (text.includes('myid is missing: '))
    return `${exiting('Invalid config')}: IllegalArgumentException: myid file is missing`;
  return exiting('Invalid config');
}

function credentialsException({ message }: CredentialsError): string {
  const section = / has no section (\S+)\.$/.exec(message)?.[1];
  if (section !== undefined) return `IOException: No JAAS configuration section named '${section}' was found`;
  if (/^\S*login\.config=.* cannot be read: /.test(message))
    return "IOException: No JAAS configuration section named 'Server' was found";
  if (/^\S*keyStore/.test(message)) return 'KeyManagerException: Failed to create KeyManager';
  if (/^\S*trustStore/.test(message)) return 'TrustManagerException: Failed to create TrustManager';
  return 'IOException: Could not configure server because SASL configuration is invalid';
}

function exceptionOf(error: Error): string | undefined {
  if (error instanceof CredentialsError) return credentialsException(error);
  if (error instanceof StorageError) return error.exception;
  if (error.message === 'Array buffer allocation failed') return 'OutOfMemoryError: Cannot reserve memory';
  return bindException(error) ?? ioException(error);
}

function messageOf(error: unknown, chain: readonly Error[]): string {
  if (error instanceof RunFailure)
    return chain.some((one) => bindException(one) !== null)
      ? "Couldn't bind to the quorum port"
      : 'Severe unrecoverable error, exiting';
  if (error instanceof ServerFailure && error.exitCode === exitAdminServer)
    return exiting('Unable to start AdminServer');
  if (error instanceof FolderAccessError) return exiting('Unable to access datadir');
  const isAboutData = error instanceof StorageError && !(error instanceof FolderInUseError);
  return isAboutData && ioException(error.cause) === undefined
    ? 'Unable to load database on disk'
    : unexpected;
}

export function fatalPhrase(error: unknown): string {
  if (error instanceof ConfigError) return `${configPhrase(error)}.`;
  const chain = chainOf(error);
  // The lines of the attempts have the exception.
  if (chain.some((one) => one instanceof ElectionPortError))
    return "As I'm leaving the listener thread, I won't be able to participate in leader election any longer.";
  const exception = chain.map(exceptionOf).find((one) => one !== undefined);
  return exception === undefined
    ? `${messageOf(error, chain)}.`
    : `${messageOf(error, chain)}: ${exception}.`;
}
