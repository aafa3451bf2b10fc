import { startWebhook, type ReceivedAlert } from '../../support/webhook';
import { until } from '../../support/wait';
import type { Scene } from './scene';

type Advance = (ms: number) => Promise<void>;

/** A receiver of alerts. A busy machine causes real ones, such as `slowReads`, so a step reads those of one kind. */
export async function startReceiver(scene: Scene) {
  const webhook = await startWebhook();
  scene.atEnd(() => webhook.stop());
  scene.label(new URL(webhook.url).host, 'webhook');
  const unread: ReceivedAlert[] = [];
  /** Advances the console's clock until the next notice of this kind arrives, and keeps it. */
  const next = async (
    step: string,
    kind: string,
    advance: Advance,
    varies?: readonly string[],
  ): Promise<void> => {
    const arrived = async (): Promise<ReceivedAlert | undefined> => {
      unread.push(...webhook.take());
      const index = unread.findIndex((alert) => alert.kind === kind);
      if (index !== -1) return unread.splice(index, 1)[0];
      await advance(10_000);
      return undefined;
    };
    const alert: ReceivedAlert & { incident?: string } = await until(step, arrived, 300_000, 10);
    if (alert.incident !== undefined) scene.labelId(alert.incident);
    scene.keep(step, alert, { prose: ['text'], varies });
  };
  return { target: { type: 'webhook', name: 'team', url: webhook.url }, next };
}
