import { CredentialsError } from '@/server/transport/credentials-error';

/** A fatal server error, with Apache's exit code for it. */
export class ServerFailure extends Error {
  override readonly name = 'ServerFailure';

  constructor(
    message: string,
    readonly exitCode: number,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** The server had started, and one of its parts failed. */
export class RunFailure extends ServerFailure {}

export const exitUnexpected = 1;
/** The exit code for an invalid zoo.cfg. */
export const exitConfiguration = 2;
export const exitAdminServer = 4;
export const exitSnapshot = 10;

/** Treats unusable certificates and passwords as configuration errors. */
export function withCredentials<Value>(make: () => Value): Value {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof CredentialsError)) throw error;
    throw new ServerFailure(error.message, exitConfiguration, { cause: error });
  }
}
