import type { QuotaLimits, QuotaResponse } from '@/lib/api/quotas';
import { limitsPath, limitsText, noLimits } from '@/lib/protocol/quota';
import { usageOf } from '@/lib/shell/grammar';
import { fieldOf, limitOf, pathOf } from '@/lib/shell/operands';
import { CommandError, type Arguments } from '@/lib/shell/words';
import { consent } from './consent';
import type { TerminalContext, CommandHandler } from './context';
import { printChanged } from './writes';

const none: QuotaLimits = { count: null, bytes: null, countHard: null, bytesHard: null };

const quotaOf = ({ send }: TerminalContext, args: Arguments): Promise<QuotaResponse> =>
  send('GET clusters/[cluster]/quota', { query: { path: pathOf(args) } });

async function save(
  context: TerminalContext,
  quota: QuotaResponse,
  change: Partial<QuotaLimits>,
): Promise<void> {
  const { path, version, czxid } = quota;
  const wanted = { ...none, ...quota.limits, ...change };
  const limits = Object.values(wanted).every((limit) => limit === null) ? null : wanted;
  await context.send('PUT clusters/[cluster]/quota', {
    body: { path, limits, version, czxid },
    reason: await consent(context),
  });
  printChanged(context, path);
}

function textOf(limits: QuotaLimits): string {
  const args = Object.entries(limits).filter(([, limit]) => limit !== null);
  return limitsText({ ...noLimits, ...Object.fromEntries(args) });
}

export const quotas = {
  async listquota(context, args) {
    const { path, limits, used } = await quotaOf(context, args);
    const text =
      limits === null
        ? `quota for ${path} does not exist.`
        : `Output quota for ${path} ${textOf(limits)}\nOutput stat for ${path} count=${used?.count ?? 0},bytes=${used?.bytes ?? 0}`;
    context.print({ text: [`absolute path is ${limitsPath(path)}\n${text}`] });
  },
  async setquota(context, args) {
    if (args.values.size === 0) throw new CommandError(usageOf('setquota'));
    const change = [...args.values].map(
      ([letter, text]) => [fieldOf[letter]!, limitOf(letter, text)] as const,
    );
    await save(context, await quotaOf(context, args), Object.fromEntries(change));
  },
  async delquota(context, args) {
    const quota = await quotaOf(context, args);
    if (quota.limits === null) return context.print({ text: [`Quota does not exist for ${quota.path}`] });
    const cleared = Object.fromEntries([...args.flags].map((letter) => [fieldOf[letter]!, null]));
    await save(context, quota, args.flags.size === 0 ? none : cleared);
  },
} satisfies Record<string, CommandHandler>;
