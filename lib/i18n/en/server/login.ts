/** Why a login at an OpenID Connect provider failed. */
export const login = {
  unavailable:
    '{provider} does not answer. Try again, or log in another way. The console’s log has the reason.',
  misconfigured:
    'The login at {provider} is not set up correctly. Ask an operator of this console: its log has the reason.',
  clock:
    'Two clocks differ by {minutes} minutes: {provider} shows {theirs}, the console {ours}. Correct the wrong one and log in again.',
  cookieLost:
    'The browser did not keep the cookie that this login needs. Allow cookies for {address} and open the console there.',
  refused: '{provider} refused the login: {reason}',
  noName:
    '{provider} does not say who you are: the claim {claim} is missing. An operator can choose another one (login.oidc.userClaim).',
  emailUnverified: '{provider} has not verified your e-mail address. Verify it there and log in again.',
} as const;
