/** Unusable keys, certificates or passwords. The message is meant for the operator. */
export class CredentialsError extends Error {
  override readonly name = 'CredentialsError';
}
