import net from 'node:net';
import tls from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { Secret } from '@/lib/config/secret';
import { targetFailure } from '@/lib/i18n/en/problems';
import { formatMessage } from '@/lib/i18n/localize';
import { sendMail, type MailTarget } from '@/lib/services/health/alerts/mail';
import { failureOf } from '@/lib/services/health/alerts/results';
import { memberKey, memberPem } from '../../../../support/tls-certificates';

// The relay's certificate is from the tests' own authority, which the console does not trust.
const identity = { cert: memberPem, key: memberKey };
const login = { username: 'zoodeck', password: new Secret('hunter2') };

/** Answers SMTP commands, and collects all that arrives encrypted. */
function serve(socket: net.Socket, encrypted: string[]): void {
  const isSecure = socket instanceof tls.TLSSocket;
  let message: string | null = null;
  socket.on('error', () => undefined);
  socket.on('data', (chunk) => {
    const text = chunk.toString();
    if (isSecure) encrypted.push(text);
    if (message !== null && !(message += text).endsWith('\r\n.\r\n')) return;
    message = text.startsWith('DATA') ? '' : null;
    const replies: Record<string, string> = {
      EHLO: `250-relay\r\n250 ${isSecure ? 'AUTH PLAIN' : 'STARTTLS'}`,
      STAR: '220 ready',
      AUTH: '235 ok',
      DATA: '354 go on',
    };
    socket.write(`${replies[text.slice(0, 4)] ?? '250 ok'}\r\n`);
    if (!text.startsWith('STARTTLS')) return;
    socket.removeAllListeners('data');
    serve(new tls.TLSSocket(socket, { isServer: true, ...identity }), encrypted);
  });
}

async function mail(scheme: 'smtp' | 'smtps', settings: Partial<MailTarget>) {
  const encrypted: string[] = [];
  const greet = (socket: net.Socket): void => {
    socket.write('220 relay\r\n');
    serve(socket, encrypted);
  };
  const server = scheme === 'smtp' ? net.createServer(greet) : tls.createServer(identity, greet);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const target: MailTarget = {
    type: 'email',
    clusters: null,
    least: 'warn',
    to: ['ops@example.org'],
    from: 'zk@example.org',
    username: null,
    password: null,
    requireTls: false,
    ...settings,
    smtp: `${scheme}://127.0.0.1:${(server.address() as net.AddressInfo).port}`,
  };
  const failure = await sendMail(target, target.to, { subject: 'No leader', text: '' }, 10_000).then(
    () => null,
    failureOf,
  );
  return { failure, received: encrypted.join('') };
}

test.each([
  ['smtp', {}],
  ['smtp', login],
] as const)(
  'with requireTls: false, %s sends encrypted to an unverified relay (%#)',
  async (scheme, more) => {
    expect(await mail(scheme, more)).toEqual({
      failure: null,
      received: expect.stringContaining('Subject: No leader'),
    });
  },
);

test.each([
  ['smtp', { requireTls: null }],
  ['smtp', { requireTls: true }],
  ['smtp', { requireTls: true, ...login }],
  ['smtps', { requireTls: true }],
  ['smtps', { requireTls: false }],
  ['smtps', { requireTls: false, ...login }],
] as const)('%s sends nothing to an unverified relay with %j', async (scheme, more) => {
  expect(await mail(scheme, more)).toEqual({
    failure: { why: 'tls', code: 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY' },
    received: '',
  });
});

test.each([
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', /unknown authority.*NODE_EXTRA_CA_CERTS/],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', /self-signed.*NODE_EXTRA_CA_CERTS/],
  ['ETLS', /does not start TLS.*requireTls: false/],
  ['CERT_HAS_EXPIRED', /has expired$/],
  ['ERR_TLS_CERT_ALTNAME_INVALID', /another host name$/],
  ['ERR_SSL_WRONG_VERSION_NUMBER', /fails \(ERR_SSL_WRONG_VERSION_NUMBER\)$/],
])('explains %s', (originalCode, text) => {
  expect(formatMessage(targetFailure, 'en', failureOf({ code: 'ESOCKET', originalCode }))).toMatch(text);
});
