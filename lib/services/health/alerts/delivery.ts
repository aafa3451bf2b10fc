import 'server-only';
import { randomBytes } from 'node:crypto';
import os from 'node:os';
import type { DeliveryFailure } from '@/lib/api/alerts';
import type { AlertTarget } from '@/lib/config/alert-targets';
import type { LocalizedText } from '@/lib/base/localized-text';
import { reasonText } from '@/lib/base/reason';
import { consoleHost } from '@/lib/config/host';
import { isSameSetting } from '@/lib/config/same-setting';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { mayBeMasked, withoutQuotes } from '../checks/masked-quotes';
import { Alertmanager } from './alertmanager';
import { postableAlert, silencedLabels, type ClusterNames } from './alertmanager-labels';
import { Attempts } from './attempts';
import type { Recovery } from './closing-message';
import { digestForPeople } from './incident-messages';
import { DeliveryResults, failureOf } from './results';
import { noCluster, type Absence, type Condition, type Notice } from './notices';
import { AlertRounds } from './rounds';
import {
  countThatFits,
  firstOfEachCluster,
  noticesMax,
  send,
  type Addressed,
  type MessageTarget,
} from './send';
import { withSender } from './sender';
import { gathered, summarized, worstFirst, type Round } from './storms';
import { withRetirement } from './subject-text';
import { limitsOf } from './target-limits';
import { withoutSecrets } from './without-secrets';
import { forAlertmanager, forPeople, forPrograms, wordedFor } from './wording';
import { saveSentAlerts, type Receiver, receiversOf, loadSentAlerts } from './sent-alerts';
import { noteExpiredByUser, type ClusterSilence } from './silences';
import { writeOrCatchUp } from '@/lib/services/core/disk/disk-state';
import { reportedWrite } from '@/lib/services/core/periodic/write-tasks';

/** Sends notices to one target until it accepts them. Each recipient of an e-mail is tracked separately. */

interface Channel {
  receiver: Receiver;
  readonly rounds: AlertRounds;
  readonly attempts: Attempts;
  /** It is not stored. After a restart, the end of an incident names an alert that was still open. */
  passed: readonly Notice[];
}

interface Message {
  readonly notices: readonly Notice[];
  readonly channels: Channel[];
}

/**
 * A read-only console makes no backups, and its successor may be a trial that is already deleted. These alerts stay
 * warnings, because receivers route by severity and a planned takeover raises them too.
 */
const isForEveryTarget = ({ kind }: Condition): boolean =>
  kind === 'consoleReplaced' || kind === 'archiveShared';

export interface RoundContext {
  /** Returns why the absence of a condition proves nothing in this round, or null if it does. */
  readonly whyUnchecked?: (condition: Condition) => LocalizedText | null;
  /** Whether an outage of its member or cluster has replaced the condition, or hides it. */
  readonly isInOutage?: (condition: Condition) => boolean;
  readonly recoveryOf?: (cluster: string) => Recovery | undefined;
  /** If absent, the silences in Alertmanager stay as they are. */
  readonly silences?: readonly ClusterSilence[] | undefined;
}

type NamedCluster = Pick<ClusterSettings, 'id'> & ClusterNames;

const consoleName = (): string =>
  consoleHost().settings.name ?? `${os.hostname()}:${consoleHost().settings.port}`;
const addressOf = ({ recipient }: Receiver): string => recipient ?? '';

/** An open alert repeats its last reading, which may be older than a mask. */
const mayQuoteMaskedValue = ({ kind, cluster, paths, target }: Condition): boolean =>
  kind === 'check' && mayBeMasked(cluster, target ?? paths?.[0]);

const isForPeople = ({ type }: AlertTarget): boolean => type === 'slack' || type === 'email';

export class Delivery {
  readonly results = new DeliveryResults();
  private covered: ReadonlySet<string> = new Set();
  /** Includes removed clusters, whose alerts still have to be closed. */
  private readonly names = new Map<string, ClusterNames>([[noCluster, { label: 'Zoodeck', labels: {} }]]);
  private channels: readonly Channel[] = [];
  private readonly alertmanagers: readonly Alertmanager[];
  private silences: readonly ClusterSilence[] = [];
  /** The indexes of the Alertmanagers with a request in progress. A slow one must not delay the others. */
  private readonly busy = new Set<number>();
  private isSending = false;
  private recoveryOf: RoundContext['recoveryOf'];

  constructor(
    private target: AlertTarget,
    clusters: readonly NamedCluster[],
    now: number,
  ) {
    this.alertmanagers =
      target.type === 'alertmanager' ? target.urls.map((url) => new Alertmanager(url)) : [];
    this.follow(target, clusters, now);
  }

  /** Applies new settings, and keeps what was sent. The target must have the same type and URLs. */
  follow(target: AlertTarget, clusters: readonly NamedCluster[], now: number): void {
    const isChanged = !isSameSetting(this.target, target);
    this.target = target;
    const named = target.clusters && new Set(target.clusters);
    const wanted = clusters.filter(({ id }) => named?.has(id) ?? true);
    this.covered = new Set([noCluster, ...wanted.map(({ id }) => id)]);
    for (const { id, label, labels } of wanted) this.names.set(id, { label, labels });
    this.channels = receiversOf(target).map((receiver) => {
      const kept = this.channels.find((channel) => channel.receiver.recipient === receiver.recipient);
      if (kept === undefined)
        return {
          receiver,
          rounds: new AlertRounds(loadSentAlerts(receiver.key), now),
          attempts: new Attempts(),
          passed: [],
        };
      if (!isChanged) return kept;
      kept.receiver = receiver;
      kept.attempts.reset();
      this.save(kept);
      return kept;
    });
    if (target.type === 'alertmanager') {
      for (const one of this.alertmanagers) one.authorization = target.authorization;
      this.results.setAddresses(target.urls.map((_, index) => String(index)));
    } else this.results.setAddresses(this.channels.map(({ receiver }) => addressOf(receiver)));
  }

  covers(cluster: string): boolean {
    return this.covered.has(cluster);
  }

  uncheckedAlerts(): Condition[] {
    return this.channels.flatMap(({ rounds }) => rounds.uncheckedAlerts(localize('whyUnchecked.notYet')));
  }

  /** Updates the alert state and sends what is due. Resolves when the target has answered. */
  async deliver(
    conditions: readonly Condition[],
    now: number,
    isSilenced: (condition: Condition) => boolean,
    { whyUnchecked, isInOutage, recoveryOf, silences = this.silences }: RoundContext = {},
  ): Promise<void> {
    const { target, channels } = this;
    const isMinor = (condition: Condition): boolean =>
      target.least === 'danger' && condition.tone !== 'danger' && !isForEveryTarget(condition);
    const wanted = conditions
      .filter(({ cluster }) => this.covers(cluster))
      .map(isForPeople(target) ? forPeople : forPrograms);
    // An alert that is open stays so until its end, even if its znodes leave the limits.
    const isWithin = limitsOf(target);
    const isHeldBack = (one: Condition): boolean => isMinor(one) || isSilenced(one) || !isWithin(one);
    const absenceOf = (condition: Condition): Absence => {
      if (!this.covers(condition.cluster)) return 'removed';
      if (isInOutage?.(condition) === true) return 'outage';
      const why = whyUnchecked?.(condition) ?? null;
      return why === null ? 'ended' : { noEvidence: why };
    };
    for (const channel of channels) channel.rounds.reword(mayQuoteMaskedValue, withoutQuotes);
    for (const channel of channels)
      if (channel.rounds.update(wanted, now, isHeldBack, absenceOf)) this.save(channel);
    this.silences = silences;
    this.recoveryOf = recoveryOf;
    if (target.type === 'alertmanager') return this.updateAlertmanagers(channels[0]!, now);
    if (this.isSending) return;
    const round = { now, reported: wanted, isHeldBack };
    const waitingAt = (channel: Channel): readonly Notice[] => {
      const sent = channel.rounds.sentAlerts();
      const waiting = gathered(channel.rounds.waiting(), { ...round, sent }).map((one) =>
        withRetirement(one, recoveryOf?.(one.condition.cluster)),
      );
      return isForPeople(target) ? this.digest(channel, waiting, { ...round, sent }, isSilenced) : waiting;
    };
    this.isSending = true;
    try {
      // A storm can fill several requests. The rest does not wait for the next round.
      for (let isFull = true; isFull;) {
        const messages = this.messages(now, waitingAt);
        for (const message of messages) await this.send(target, message, now);
        isFull = target.type === 'webhook' && messages.some(({ notices }) => notices.length === noticesMax);
      }
    } finally {
      this.isSending = false;
    }
  }

  /** Sends one alert to all addresses, regardless of severity and silences. Returns the first failure. */
  async test(condition: Condition, now: number): Promise<DeliveryFailure | null> {
    const failure = (await this.sendOnce(condition, now, true)).find((one) => one !== null) ?? null;
    // The target works, so undelivered alerts need not wait for their next retry.
    if (failure === null) for (const { attempts } of this.channels) attempts.reset();
    return failure;
  }

  /** Sends an event that is never resolved, regardless of severity and silences. Returns whether any address took it. */
  async notify(condition: Condition, now: number): Promise<boolean> {
    return (await this.sendOnce(condition, now, false)).includes(null);
  }

  private async sendOnce(
    condition: Condition,
    now: number,
    isTest: boolean,
  ): Promise<(DeliveryFailure | null)[]> {
    const { target, channels } = this;
    if (target.type === 'alertmanager') return this.postOnce(condition, now, isTest);
    const incident = randomBytes(8).toString('hex');
    const notices: Notice[] = [{ status: 'firing', condition, incident, event: 'opened' }];
    return (await this.transmit(target, { notices, channels: [...channels] }, now, isTest)).failures;
  }

  private namesOf(cluster: string): ClusterNames {
    return this.names.get(cluster) ?? { label: cluster, labels: {} };
  }

  /** Alertmanager receives the alerts that fire now, not a queue of notices. */
  private async updateAlertmanagers(channel: Channel, now: number): Promise<void> {
    const notices = channel.rounds.waiting();
    channel.rounds.markSent(notices);
    if (notices.length > 0) this.save(channel);
    const name = consoleName();
    const alerts = channel.rounds
      .sentAlerts()
      .map((one) => postableAlert(withSender(forAlertmanager(one)), this.namesOf(one.cluster), name));
    const silences = this.silences
      .filter(({ cluster }) => this.covers(cluster))
      .map((one) => ({
        labels: silencedLabels(one, name),
        until: one.until,
        isExpiredByUser: one.isExpiredByUser === true,
        noteExpired: () => noteExpiredByUser(one),
      }));
    const updates = this.alertmanagers.map(async (alertmanager, index) => {
      if (this.busy.has(index)) return;
      this.busy.add(index);
      const address = String(index);
      const hasFailed = this.results.isFailing(address);
      try {
        if (await alertmanager.update(alerts, silences, now, hasFailed))
          this.results.note(address, now, null);
      } catch (error) {
        // It is retried in every round, which would flood the log.
        if (!hasFailed) this.warn(error);
        this.results.note(address, now, failureOf(error));
      }
      this.busy.delete(index);
    });
    await Promise.all(updates);
  }

  private postOnce(condition: Condition, now: number, isTest: boolean): Promise<(DeliveryFailure | null)[]> {
    const alert = postableAlert(withSender(condition), this.namesOf(condition.cluster), consoleName());
    // Without a label of its own, Alertmanager would take a second one for the first.
    const [label, value] = isTest
      ? ['test', new Date(now).toISOString()]
      : ['message', randomBytes(8).toString('hex')];
    const unique = { ...alert, labels: { ...alert.labels, [label]: value } };
    const posts = this.alertmanagers.map(async (alertmanager, index) => {
      const failure = await alertmanager.postOnce(unique, now).then(
        () => null,
        (error: unknown) => (this.warn(error), failureOf(error)),
      );
      this.results.note(String(index), now, failure, isTest);
      return failure;
    });
    return Promise.all(posts);
  }

  private digest(
    channel: Channel,
    waiting: readonly Notice[],
    { reported, isHeldBack, sent }: Round,
    isSilenced: (condition: Condition) => boolean,
  ): Notice[] {
    const { rounds } = channel;
    const current = reported.filter((one) => !isHeldBack(one));
    const { messages, skipped, passed } = digestForPeople({
      waiting,
      sent,
      current,
      isSilenced,
      passed: channel.passed,
    });
    channel.passed = passed;
    rounds.markSent(skipped);
    if (skipped.length > 0) this.save(channel);
    return worstFirst(summarized(messages));
  }

  /** Recipients with the same pending notices share a message. */
  private messages(now: number, waitingAt: (channel: Channel) => readonly Notice[]): Message[] {
    const messages = new Map<string, Message>();
    for (const channel of this.channels) {
      const notices = firstOfEachCluster(waitingAt(channel));
      if (notices.length === 0 || !channel.attempts.isDue(notices, now)) continue;
      const text = JSON.stringify(notices);
      messages.getOrInsert(text, { notices, channels: [] }).channels.push(channel);
    }
    return [...messages.values()];
  }

  private async send(target: MessageTarget, message: Message, now: number): Promise<void> {
    const { failures, count } = await this.transmit(target, message, now, false);
    message.channels.forEach((channel, index) => {
      if (failures[index] !== null) return channel.attempts.failed(message.notices, now);
      channel.attempts.reset();
      channel.rounds.markSent(message.notices.slice(0, count));
      this.save(channel);
    });
  }

  /** Sends the first `count` notices, as many as fit. Returns the failure for each channel of the message. */
  private async transmit(
    target: MessageTarget,
    { notices, channels }: Message,
    now: number,
    isTest: boolean,
  ): Promise<{ failures: (DeliveryFailure | null)[]; count: number }> {
    let count = 0;
    const receivers = channels.map(({ receiver }) => receiver);
    let failures: (DeliveryFailure | null)[];
    try {
      const addressed = notices.map((notice) => this.addressed(notice));
      count = countThatFits(target.type, addressed);
      const refusals = await send(
        target,
        addressed.slice(0, count),
        receivers.flatMap(({ recipient }) => recipient ?? []),
      );
      for (const { error, recipient } of refusals) this.warn(error, { recipient });
      failures = receivers.map(({ address }) => {
        const refusal = refusals.find(({ recipient }) => recipient.toLowerCase() === address);
        return refusal === undefined ? null : failureOf(refusal.error);
      });
    } catch (error) {
      this.warn(error);
      failures = receivers.map(() => failureOf(error));
    }
    receivers.forEach((receiver, index) =>
      this.results.note(addressOf(receiver), now, failures[index]!, isTest),
    );
    return { failures, count };
  }

  private addressed(notice: Notice): Addressed {
    const { cluster } = notice.condition;
    const reader = { isPerson: isForPeople(this.target), isCovered: this.covers(cluster) };
    const condition = wordedFor(reader, notice, this.recoveryOf?.(cluster));
    return {
      ...notice,
      label: this.namesOf(cluster).label,
      condition: withoutSecrets(withSender(condition)),
    };
  }

  private warn(error: unknown, more: Readonly<Record<string, string>> = {}): void {
    const { type, name } = this.target;
    const fields = { event: 'alertNotSent', target: type, name, ...more, reason: reasonText(error) };
    consoleHost().log.warn(fields, 'alerts could not be sent, and will be sent again');
  }

  private save({ receiver, rounds }: Channel): void {
    try {
      const save = (): void => saveSentAlerts(receiver.key, rounds.sentAlerts());
      reportedWrite('sentAlerts', () => writeOrCatchUp(`alerts ${receiver.key}`, save));
    } catch (error) {
      const text = 'sent alerts could not be kept, and may be sent again after a restart';
      consoleHost().log.error({ event: 'sentAlertsFailed', err: error }, text);
    }
  }
}
