'use client';

import { isLoadError } from '@/lib/base/failed-loads';
import './globals.css';

const crashed = {
  title: 'Zoodeck failed to show this page',
  next: 'The console’s log holds the cause.',
  chinese: '页面无法显示，原因请查看控制台日志。',
  button: 'Try again · 重试',
};
const notLoaded = {
  title: 'This page could not be loaded',
  next: 'Check your connection to the console, then reload the page.',
  chinese: '页面加载失败。请检查与控制台的连接，然后刷新页面。',
  button: 'Reload page · 刷新页面',
};

/** Shown when even the root layout fails. No providers are available here, so the text is in both languages. */
export default function GlobalError({ error, reset }: { readonly error: Error; readonly reset: () => void }) {
  const needsReload = isLoadError(error);
  const texts = needsReload ? notLoaded : crashed;
  return (
    <html lang="en">
      <body>
        <main className="mx-auto max-w-160 px-5 py-16">
          <h1 className="text-xl">{texts.title}</h1>
          <p className="mt-2 text-ink-2">{texts.next}</p>
          <p lang="zh-CN" className="mt-2 text-ink-2">
            {texts.chinese}
          </p>
          <button
            type="button"
            onClick={needsReload ? () => location.reload() : reset}
            className="mt-4 h-7 rounded-base border border-line-strong bg-surface px-2.5 font-medium"
          >
            {texts.button}
          </button>
        </main>
      </body>
    </html>
  );
}
