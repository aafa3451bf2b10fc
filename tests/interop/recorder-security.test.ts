import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import type { RecorderLogin, RecorderTls } from '@/lib/data/history/recorder-messages';
import { jaasText } from '../support/jaas';
import { memberKinds } from '../support/member';
import * as certificates from '../support/quorum-certificates';
import { TestRecorder } from '../support/recorder';
import { removeDir, tempDir } from '../support/temp';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Members that accept only peers with a certificate from their CA and the correct password. */

let home: string;
const at = (name: string): string => path.join(home, name);

beforeAll(async () => {
  home = await tempDir('recorder-security');
  await writeFile(at('ca.pem'), certificates.quorumCa);
  await writeFile(at('member.pem'), certificates.memberStore);
  await writeFile(at('jaas.conf'), jaasText('zookeeper', 'secret'));
});
afterAll(() => removeDir(home));

const [cert, key] = certificates.memberStore.split(/(?=-----BEGIN PRIVATE KEY)/);
const tls: RecorderTls = { ca: certificates.quorumCa, cert: cert!, key: key!, checksNames: true };
const sasl: RecorderLogin = { username: 'zookeeper', password: 'secret' };

test.each(memberKinds)(
  'a recorder connects to %s members with TLS and SASL, and reports a wrong password',
  async (kind) => {
    const ensemble = await startEnsemble({
      kinds: [kind, kind, kind],
      config: {
        sslQuorum: true,
        'ssl.quorum.keyStore.location': at('member.pem'),
        'ssl.quorum.keyStore.password': '',
        'ssl.quorum.trustStore.location': at('ca.pem'),
        'ssl.quorum.trustStore.password': '',
        'quorum.auth.enableSasl': true,
        'quorum.auth.learnerRequireSasl': true,
        'quorum.auth.serverRequireSasl': true,
      },
      properties: [`-Djava.security.auth.login.config=${at('jaas.conf')}`],
      isSteady: true,
    });
    const { zxid } = await ensemble.client().create('/kept', null, openAcl, 'persistent');
    const leader = await ensemble.leader();
    const refused = new TestRecorder(at(`refused-${kind}`), { tls, sasl: { ...sasl, password: 'wrong' } });
    const recorder = new TestRecorder(at(`let-in-${kind}`), { tls, sasl });
    try {
      refused.start();
      refused.follow(leader);
      recorder.start();
      recorder.follow(leader);
      await recorder.reached(zxid);
      await until('the refusal is reported', () =>
        /rejected the user name or password|closed the connection during the TLS/.test(
          refused.status?.reason ?? '',
        )
          ? true
          : undefined,
      );
      expect(refused.status!.zxid).toBeNull();
    } finally {
      await recorder.stop();
      await refused.stop();
    }
  },
);
