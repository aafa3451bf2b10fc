import { basePath } from '@/lib/queries/paths';

/** The tabs of a browser share their login. Each reports the user that it has found logged in, and a logout. */
export type LoginNews =
  | { readonly kind: 'login'; readonly name: string; readonly stamp: string | null }
  | { readonly kind: 'logout' };

/** Also reaches the listeners of this tab, because they have channels of their own. */
export function broadcastLoginNews(news: LoginNews): void {
  const channel = new BroadcastChannel(channelName());
  channel.postMessage(news);
  channel.close();
}

export function onLoginNews(listener: (news: LoginNews) => void): () => void {
  const channel = new BroadcastChannel(channelName());
  channel.onmessage = ({ data }: MessageEvent<LoginNews>) => listener(data);
  return () => channel.close();
}

const channelName = (): string => `zoodeck-user${basePath}`;
