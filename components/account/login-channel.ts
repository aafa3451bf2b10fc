import { basePath } from '@/lib/queries/paths';

/** The tabs of a browser share their login, so a login in one tab lets all of them continue. */
const channelName = () => `zoodeck-login${basePath}`;

export function broadcastLogin(): void {
  const channel = new BroadcastChannel(channelName());
  channel.postMessage('in');
  channel.close();
}

export function onLogin(listener: () => void): () => void {
  const channel = new BroadcastChannel(channelName());
  channel.onmessage = listener;
  return () => channel.close();
}
