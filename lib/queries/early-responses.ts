/** The page's HTML sends its first requests itself, so that they travel together with the scripts. */

export interface EarlyResponse {
  readonly response: Response;
  /** When it arrived, by the browser's clock. */
  readonly at: number;
}

/** An older response is not shown. It may have waited for slow scripts, or for a page that did not need it. */
const usableMs = 10_000;

const holder = globalThis as { zoodeckEarly?: Map<string, Promise<EarlyResponse | null>> };

/** Returns the source of a script that requests the URLs, unless the page has already begun to request them. */
export const earlyScript = (urls: readonly string[]): string =>
  `self.zoodeckEarly??=new Map(${JSON.stringify(urls).replaceAll('<', '\\u003c')}.map(url=>[url,` +
  `fetch(url,{headers:{accept:'application/json'}}).then(response=>({response,at:Date.now()}),()=>null)]))`;

/** Returns the response to an early request, once. Null means that the caller must send the request. */
export function takeEarlyResponse(url: string): Promise<EarlyResponse | null> | null {
  const responses = (holder.zoodeckEarly ??= new Map<string, Promise<EarlyResponse | null>>());
  const early = responses.get(url);
  responses.delete(url);
  return early?.then((one) => (one !== null && Date.now() - one.at < usableMs ? one : null)) ?? null;
}
