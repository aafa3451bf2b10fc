import { causeChain } from '@/lib/base/cause-chain';

const phrases = {
  proxyFailed: (code: string) => `cannot be used (${code})`,
  proxyRefused: (code: string) => `refused the request (HTTP ${code})`,
  proxyOrTarget: (code: string) => `or the server behind it responded with HTTP ${code}`,
};

/** Only with `proxyOrTarget` can the request have reached its server. */
export class ProxyError extends Error {
  override readonly name = 'ProxyError';

  constructor(
    readonly why: keyof typeof phrases,
    /** The host and port, or the variable if it is invalid. It never has credentials. */
    readonly proxy: string,
    /** An HTTP status, or an error code such as `ECONNREFUSED`. */
    readonly detail: string,
  ) {
    super(`the proxy ${proxy} ${phrases[why](detail)}`);
  }
}

/** `instanceof` would fail, because Next's bundles have separate copies of the class. */
export const proxyErrorIn = (error: unknown): ProxyError | undefined =>
  causeChain(error).find((one): one is ProxyError => one.name === 'ProxyError');
