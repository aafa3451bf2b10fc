import { basePath } from '@/lib/queries/paths';

/** The tabs of a browser share their login, so a login in one tab lets all of them continue. */
const nameOfChannel = () => `zoodeck-login${basePath}`;

export function tellLogin(): void {
  const channel = new BroadcastChannel(nameOfChannel());
  channel.postMessage('in');
  channel.close();
}

export function onLogin(listener: () => void): () => void {
  const channel = new BroadcastChannel(nameOfChannel());
  channel.onmessage = listener;
  return () => channel.close();
}
