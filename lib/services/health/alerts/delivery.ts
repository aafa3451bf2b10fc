import 'server-only';
import type { AlertTarget } from '@/lib/config/alert-targets';
import { reasonText } from '@/lib/base/reason';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { withApprovalOutcome } from './approval-alerts';
import { Attempts } from './attempts';
import { AlertRounds, type Condition, type Notice } from './rounds';
import { send } from './send';
import { saveSentAlerts, type Receiver, receiversOf, loadSentAlerts } from './sent-alerts';

/** Sends notices to one target until it accepts them. Each recipient of an e-mail is tracked separately. */

/** The limit for one message. The rest follow in the next. */
const noticesMax = 100;

interface Channel {
  readonly receiver: Receiver;
  readonly rounds: AlertRounds;
  readonly attempts: Attempts;
}

interface Message {
  readonly notices: readonly Notice[];
  readonly channels: Channel[];
}

export class Delivery {
  private readonly labels: ReadonlyMap<string, string>;
  private readonly channels: readonly Channel[];
  private isSending = false;

  constructor(
    private readonly target: AlertTarget,
    clusters: readonly Pick<ClusterSettings, 'id' | 'label'>[],
    now: number,
  ) {
    const wanted = clusters.filter(({ id }) => target.clusters?.includes(id) ?? true);
    this.labels = new Map(wanted.map(({ id, label }) => [id, label]));
    this.channels = receiversOf(target).map((receiver) => ({
      receiver,
      rounds: new AlertRounds(loadSentAlerts(receiver.key, [...this.labels.keys()]), now),
      attempts: new Attempts(),
    }));
  }

  /** Updates the alert state and sends what is due. Resolves when the target has answered. */
  async deliver(
    conditions: readonly Condition[],
    now: number,
    isSilenced: (condition: Condition) => boolean,
  ): Promise<void> {
    const { target, labels, channels } = this;
    const isMinor = ({ tone }: Condition): boolean => target.least === 'danger' && tone !== 'danger';
    const wanted = conditions.filter(({ cluster }) => labels.has(cluster));
    const isHeldBack = (condition: Condition): boolean => isMinor(condition) || isSilenced(condition);
    for (const { rounds } of channels) rounds.update(wanted, now, isHeldBack);
    if (this.isSending) return;
    this.isSending = true;
    try {
      for (const message of this.messages(now)) await this.send(message, now);
    } finally {
      this.isSending = false;
    }
  }

  /** Recipients with the same pending notices share a message. */
  private messages(now: number): Message[] {
    const messages = new Map<string, Message>();
    for (const channel of this.channels) {
      const notices = channel.rounds.waiting().slice(0, noticesMax);
      if (notices.length === 0 || !channel.attempts.isDue(notices, now)) continue;
      const text = JSON.stringify(notices);
      const message = messages.get(text) ?? { notices, channels: [] };
      message.channels.push(channel);
      messages.set(text, message);
    }
    return [...messages.values()];
  }

  private async send({ notices, channels }: Message, now: number): Promise<void> {
    const { target, labels } = this;
    const addressed = notices.map(({ status, condition }) => ({
      status,
      condition: status === 'resolved' ? withApprovalOutcome(condition) : condition,
      label: labels.get(condition.cluster)!,
    }));
    const recipients = channels.flatMap(({ receiver }) => receiver.recipient ?? []);
    const refusals = await send(target, addressed, recipients).catch((error: unknown) => {
      this.warn(reasonText(error));
      return null;
    });
    for (const { receiver, rounds, attempts } of channels) {
      const refusal = refusals?.find(({ recipient }) => recipient.toLowerCase() === receiver.address);
      if (refusals === null || refusal !== undefined) {
        attempts.failed(notices, now);
        if (refusal !== undefined) this.warn(refusal.reason, { recipient: refusal.recipient });
        continue;
      }
      attempts.succeeded();
      rounds.markSent(notices);
      this.save(receiver, rounds);
    }
  }

  private warn(reason: string, more: Readonly<Record<string, string>> = {}): void {
    const fields = { event: 'alertNotSent', target: this.target.type, ...more, reason };
    consoleHost().log.warn(fields, 'alerts could not be sent, and will be sent again');
  }

  private save({ key }: Receiver, rounds: AlertRounds): void {
    try {
      saveSentAlerts(key, [...this.labels.keys()], rounds.sentConditions());
    } catch (error) {
      const text = 'sent alerts could not be kept, and may be sent again after a restart';
      consoleHost().log.error({ event: 'alertsNotKept', err: error }, text);
    }
  }
}
