import 'server-only';
import { fetchOutbound } from '@/lib/services/core/http/outbound';

export async function postJson(url: string, body: unknown, withinMs: number): Promise<void> {
  const response = await fetchOutbound(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(withinMs),
    redirect: 'error',
  });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`the target answers with status ${response.status}`);
}
