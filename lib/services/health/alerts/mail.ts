import 'server-only';
import nodemailer from 'nodemailer';
import { systemAuthorities } from '@/lib/client/authorities';
import type { AlertTarget } from '@/lib/config/alert-targets';

/** Sends an e-mail to some of a target's recipients. All are named in it, so that people see who else knows. */

export type MailTarget = Extract<AlertTarget, { type: 'email' }>;

export interface Mail {
  readonly subject: string;
  readonly text: string;
}

/** A recipient that the server refused, while it took the mail for others. */
export interface Refused {
  readonly recipient: string;
  readonly reason: string;
}

const subjectMax = 200;

/** Resolves with those refused; throws where the server took it for nobody. */
export async function sendMail(
  target: MailTarget,
  recipients: readonly string[],
  { subject, text }: Mail,
  withinMs: number,
): Promise<Refused[]> {
  const { smtp, username, password, from, to, requireTls } = target;
  const { hostname, port, protocol } = new URL(smtp);
  const transport = nodemailer.createTransport({
    // An IPv6 address has brackets in a URL only.
    host: hostname.replace(/^\[|\]$/g, ''),
    port: port === '' ? undefined : Number(port),
    secure: protocol === 'smtps:',
    requireTLS: requireTls,
    tls: { ca: [...systemAuthorities()] },
    connectionTimeout: withinMs,
    socketTimeout: withinMs,
    ...(username === null ? {} : { auth: { user: username, pass: password?.reveal() ?? '' } }),
  });
  try {
    const sent = await transport.sendMail({
      from,
      to: [...to],
      envelope: { from, to: [...recipients] },
      subject: subject.slice(0, subjectMax),
      text,
    });
    const reasons = new Map(sent.rejectedErrors?.map(({ recipient, message }) => [recipient, message]));
    return sent.rejected.map((recipient) => ({ recipient, reason: reasons.get(recipient) ?? 'refused' }));
  } finally {
    transport.close();
  }
}
