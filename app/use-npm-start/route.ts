import { hasHost, noHostMessage } from '@/lib/config/host';
import { notFound } from 'next/navigation';

export const dynamic = 'force-dynamic';

const inChinese =
  'Zoodeck 不能用 "next start" 或 "next dev" 启动。请停止此服务，改用 "npm start"；需要热更新时用 "npm run dev"。';

/** Without the launcher, next.config.js redirects every request here. */
export function GET(): Response {
  if (hasHost()) notFound();
  return new Response(`${noHostMessage}\n\n${inChinese}\n`, {
    status: 503,
    headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' },
  });
}
