import 'server-only';
import { isIP } from 'node:net';
import { weakTlsCode } from '@/lib/base/weak-tls';
import { type ConnectionStepName, connectionSteps, type MemberTest } from '@/lib/api/managed-clusters';
import { type Member, memberName } from '@/lib/base/connection-string';
import type { LocalizedText } from '@/lib/base/localized-text';
import { type DialFault, isDialFault } from '@/lib/client/dial-fault';
import { isHopError } from '@/lib/connect/tunnel/hop-error';
import { explanation, localize } from '@/lib/i18n/localize';
import { keeperRefusal, replyKind, whitelistLine } from '@/lib/services/core/command-output/refusals';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { isClientCertificateError, WordError } from '@/lib/services/core/four-letter/send';
import { sendVerifiedWord } from '@/lib/services/core/four-letter/verified';
import { seriesReader } from '@/lib/services/core/probes/sources/ask-srvr';
import { answerersAt, seriesLength } from '@/lib/services/core/probes/shared-address/turns';
import { withEndpoints } from './endpoint-test';
import { addressesOf } from '@/lib/services/core/clusters/addresses';
import { type Outcome, type SessionTest, stepMs, type TestContext, testSession } from './session-test';

/** Tests one member, step by step. All messages are the console's own; only ZooKeeper's version and role are quoted. */

const replyBytesMax = 1_048_576;

export interface TestedMember {
  readonly view: MemberTest;
  readonly member: Member;
  readonly config: SessionTest['config'];
  /** Whether several members answer at this address. */
  readonly isShared: boolean;
  /** The untrusted key that the jump host presented. */
  readonly hostKey: string | null;
}

type Reply = { readonly text: string; readonly ms: number } | WordError;

const failed = (message: LocalizedText, fix: string | null = null): Outcome => ({
  status: 'failed',
  message,
  fix,
});

function tlsFailure({ step, code }: Pick<DialFault, 'step' | 'code'>, { port }: Member): Outcome {
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return failed(localize('connectionTest.tls.otherName'));
  if (code === weakTlsCode) return failed(localize('connectionTest.tls.weak'));
  if (step === 'certificate') return failed(localize('connectionTest.tls.untrusted', { code }));
  if (isClientCertificateError(code)) return failed(localize('connectionTest.tls.clientCertificate'));
  // An alert shows that the port speaks TLS. In TLS 1.2, it does not name a missing certificate.
  if (code.includes('ALERT')) return failed(localize('connectionTest.tls.refused'));
  return failed(localize('connectionTest.tls.none'), `secureClientPort=${port}`);
}

class MemberTester {
  private readonly outcomes: Partial<Record<ConnectionStepName, Outcome>> = {};
  private srvr: ReturnType<typeof parseSrvr> | null = null;
  private config: SessionTest['config'];
  private isShared = false;
  private hostKey: string | null = null;

  constructor(
    private readonly context: TestContext,
    private readonly member: Member,
  ) {}

  async run(): Promise<void> {
    const { context, member, outcomes } = this;
    if (!(await this.resolve()) || !(await this.connect()) || !(await this.startTls())) return;
    const [tested, srvr] = await Promise.all([testSession(context, member), this.ask('srvr')]);
    // In TLS 1.3, a member rejects the client's certificate only after the handshake.
    const { code = '' } = (srvr instanceof WordError ? (srvr.cause ?? {}) : {}) as Partial<DialFault>;
    if (tested.session === null && isClientCertificateError(code)) {
      outcomes.tls = tlsFailure({ step: 'tls', code }, member);
      return;
    }
    if (!(srvr instanceof WordError)) this.srvr = parseSrvr(srvr.text);
    outcomes.session = tested.session ?? this.sessionFailure(srvr);
    outcomes.login = tested.login;
    this.config = tested.config;
    if (tested.session === null && srvr instanceof WordError) return;
    const words = await Promise.all([this.testWord('mntr'), this.testWord('conf')]);
    if (this.srvr !== null && this.srvr.mode !== null) {
      const ask = seriesReader(member, context.dialer);
      this.isShared = (await answerersAt(this.srvr, ask, seriesLength.thorough)) === 'several';
    }
    [outcomes.mntr, outcomes.conf] = this.isShared ? words : await withEndpoints(context, member, words);
  }

  skip(): void {
    this.outcomes.dns = failed(localize('connectionTest.outOfTime'));
  }

  private async resolve(): Promise<boolean> {
    const { host } = this.member;
    if (this.context.cluster.ssh !== null) {
      this.outcomes.dns = { status: 'skipped', message: localize('connectionTest.dns.byJumpHost') };
      return true;
    }
    const startedAt = performance.now();
    const isFound = (await addressesOf(host)).length > 0;
    const ms = isIP(host) === 0 ? performance.now() - startedAt : undefined;
    this.outcomes.dns = isFound
      ? { status: 'ok', ms }
      : failed(localize('connectionTest.dns.notFound', { host }));
    return isFound;
  }

  private async open(tls: boolean): Promise<Outcome | DialFault> {
    const startedAt = performance.now();
    // The first connection through a jump host includes its login.
    const withinMs = this.context.cluster.ssh === null ? stepMs : 2 * stepMs;
    try {
      (await this.context.dialer.connect(this.member, { tls, withinMs }))
        .on('error', () => undefined)
        .destroy();
      return { status: 'ok', ms: performance.now() - startedAt };
    } catch (error) {
      if (isDialFault(error)) return error;
      throw error;
    }
  }

  private async connect(): Promise<boolean> {
    const { outcomes } = this;
    const { host, port } = this.member;
    const opened = await this.open(false);
    outcomes.ssh = { status: 'ok' };
    if (!isDialFault(opened)) outcomes.tcp = opened;
    else if (isHopError(opened)) {
      outcomes.ssh = failed(explanation(opened.explained));
      this.hostKey = opened.explained.line ?? null;
    } else if (opened.step === 'name')
      outcomes.dns = failed(localize('connectionTest.dns.notFound', { host }));
    else if (opened.code === 'ECONNREFUSED') {
      const key = this.context.cluster.tls === null ? 'clientPort' : 'secureClientPort';
      outcomes.tcp = failed(localize('connectionTest.tcp.refused', { port }), `${key}=${port}`);
    } else if (opened.code === 'ETIMEDOUT') outcomes.tcp = failed(localize('connectionTest.tcp.timeout'));
    else {
      // Without a code, the only reason is an English message of another program.
      const code = opened.code || { ...localize('connectionTest.tcp.noCode'), en: opened.message };
      outcomes.tcp = failed(localize('connectionTest.tcp.unreachable', { code }));
    }
    return outcomes.tcp?.status === 'ok';
  }

  private async startTls(): Promise<boolean> {
    if (this.context.cluster.tls === null) return true;
    const opened = await this.open(true);
    this.outcomes.tls = isDialFault(opened) ? tlsFailure(opened, this.member) : opened;
    return this.outcomes.tls.status === 'ok';
  }

  private async ask(word: 'srvr' | 'mntr' | 'conf'): Promise<Reply> {
    const options = { dialer: this.context.dialer, timeoutMs: stepMs, bytesMax: replyBytesMax };
    const startedAt = performance.now();
    try {
      const { text } = await sendVerifiedWord(this.member, word, options);
      return { text, ms: performance.now() - startedAt };
    } catch (error) {
      if (error instanceof WordError) return error;
      throw error;
    }
  }

  private sessionFailure(srvr: Reply): Outcome {
    if (srvr instanceof WordError) {
      const usesTls = this.context.cluster.tls !== null;
      // A word is shorter than the header of TLS, so Apache's secure port waits for more.
      if (srvr.kind === 'timeout')
        return failed(localize(usesTls ? 'connectionTest.session.hangsTls' : 'connectionTest.session.hangs'));
      const expectsTls = srvr.kind === 'foreign' && srvr.message.includes('speaks TLS');
      if (expectsTls) return failed(localize('connectionTest.session.expectsTls'));
      if (srvr.kind === 'foreign') return failed(localize('connectionTest.session.foreign'));
      return failed(localize(usesTls ? 'connectionTest.session.closedTls' : 'connectionTest.session.closed'));
    }
    const hasNoQuorum = replyKind(srvr.text) === 'notServing' || this.srvr?.readOnly === true;
    return failed(
      localize(hasNoQuorum ? 'connectionTest.session.noQuorum' : 'connectionTest.session.refused'),
    );
  }

  private async testWord(word: 'mntr' | 'conf'): Promise<Outcome> {
    const reply = await this.ask(word);
    const refused = { status: 'warning', message: localize(`connectionTest.refused.${word}`) } as const;
    if (reply instanceof WordError) {
      // ClickHouse Keeper refuses a word by closing the connection.
      if (reply.kind === 'silent' && /^v\d/.test(this.srvr?.version ?? ''))
        return { ...refused, fix: keeperRefusal(memberName(this.member), [word]).enableWith };
      return { status: 'warning', message: localize('connectionTest.unanswered', { word }) };
    }
    const kind = replyKind(reply.text);
    if (kind === 'refused') return { ...refused, fix: whitelistLine() };
    return kind === 'answer' ? { status: 'ok', ms: reply.ms } : { status: 'skipped' };
  }

  result(): TestedMember {
    const { member, config, hostKey, srvr, isShared } = this;
    const { ssh, tls } = this.context.cluster;
    const steps = connectionSteps
      .filter((step) => (step !== 'ssh' || ssh !== null) && (step !== 'tls' || tls !== null))
      .map((step) => {
        const {
          status = 'skipped',
          isAdvisory = false,
          ms,
          message = null,
          fix = null,
        } = this.outcomes[step] ?? {};
        return { step, status, isAdvisory, ms: ms === undefined ? null : Math.round(ms), message, fix };
      });
    const view = {
      member: memberName(member),
      ok: steps.every(({ status }) => status !== 'failed'),
      steps,
      version: /^v?\d+(?:\.\d+)+/.exec(srvr?.version ?? '')?.[0] ?? null,
      role: isShared ? null : (/^[a-z-]{1,20}$/.exec(srvr?.mode ?? '')?.[0] ?? null),
    };
    return { view, member, config, isShared, hostKey };
  }
}

/** If `isLate`, the member is only reported as untested. */
export async function testMember(
  context: TestContext,
  member: Member,
  isLate: boolean,
): Promise<TestedMember> {
  const tester = new MemberTester(context, member);
  if (isLate) tester.skip();
  else await tester.run();
  return tester.result();
}
