import 'server-only';
import { trustOptions } from '@/lib/client/authorities';
import type { AlertTarget } from '@/lib/config/alert-targets';

/** Sends an e-mail to some of a target's recipients. The header lists all of them, so that people see who else knows. */

export type MailTarget = Extract<AlertTarget, { type: 'email' }>;

export interface Mail {
  readonly subject: string;
  readonly text: string;
}

/** A recipient that the server rejected, while it accepted others. */
export interface Refused {
  readonly recipient: string;
  readonly error: unknown;
}

const subjectMax = 200;

/** Returns the rejected recipients. Throws if the server accepted none. */
export async function sendMail(
  target: MailTarget,
  recipients: readonly string[],
  { subject, text }: Mail,
  withinMs: number,
): Promise<Refused[]> {
  const { smtp, username, password, from, to, requireTls } = target;
  const { hostname, port, protocol } = new URL(smtp);
  // The package is large, and many consoles send no mail.
  const { default: nodemailer } = await import('nodemailer');
  const { default: parse } = await import('nodemailer/lib/addressparser');
  // The settings accept any name before the brackets. The package refuses some, such as `zk@prod`, unless it gets them apart.
  const mailbox = (entry: string): string | { name: string; address: string } => {
    const [, name = '', address = entry] = /^([^<>]*)<([^<>]+)>$/.exec(entry) ?? [];
    return parse(entry, { flatten: true }).at(-1)?.address === address
      ? entry
      : { name: name.trim(), address };
  };
  const secure = protocol === 'smtps:';
  const rejectUnauthorized = requireTls !== false || secure;
  const transport = nodemailer.createTransport({
    // An IPv6 address has brackets only in a URL.
    host: hostname.replace(/^\[|\]$/g, ''),
    port: port === '' ? undefined : Number(port),
    secure,
    requireTLS: requireTls === true,
    tls: { ...trustOptions(), rejectUnauthorized },
    connectionTimeout: withinMs,
    socketTimeout: withinMs,
    ...(username === null ? {} : { auth: { user: username, pass: password?.reveal() ?? '' } }),
  });
  try {
    const sent = await transport.sendMail({
      from: mailbox(from),
      to: to.map(mailbox),
      envelope: { from: mailbox(from), to: recipients.map(mailbox) },
      subject: subject.slice(0, subjectMax),
      text,
    });
    const errors = new Map(sent.rejectedErrors?.map((error) => [error.recipient, error]));
    return sent.rejected.map((recipient) => ({ recipient, error: errors.get(recipient) ?? 'rejected' }));
  } finally {
    transport.close();
  }
}
