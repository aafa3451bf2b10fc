import { afterAll, beforeAll, beforeEach } from 'vitest';
import { GET as back } from '@/app/api/login/oidc/back/route';
import { GET as start } from '@/app/api/login/oidc/route';
import { Secret } from '@/lib/config/secret';
import { cluster } from '../../../../support/console-host';
import { ConsoleVisitor } from '../../../../support/console-visitor';
import { reloadAccess } from '../../../../support/job-user';
import {
  oidcClientId,
  oidcSecret,
  startOidcProviders,
  type OidcProvider,
} from '../../../../support/oidc-provider';
import { providerRules, testJobsOfProvider } from '../../../../support/provider-jobs';
import { serviceScenePerTest } from '../../../../support/service-scene';

const publicUrl = 'https://zk.example.org';
const claimsWith = (groups: string[]) => ({ preferred_username: 'ann', groups });
const scene = serviceScenePerTest('oidc-jobs', (port) => [cluster('a', [port])], providerRules);

let provider: OidcProvider;
let subject = 'first';
beforeAll(async () => {
  const accounts = { first: claimsWith(['dev']), second: claimsWith(['dev']) };
  provider = (await startOidcProviders([{ redirectUri: `${publicUrl}/api/login/oidc/back`, accounts }]))[0]!;
});
afterAll(() => provider?.stop());
beforeEach(() => {
  subject = 'first';
  const oidc = {
    issuer: provider.issuer,
    clientId: oidcClientId,
    secret: new Secret(oidcSecret),
    groupsClaim: 'groups',
    userClaim: 'preferred_username',
    scopes: ['openid', 'profile'],
    label: null,
  };
  reloadAccess({ publicUrl, login: { ...providerRules.login!, oidc } });
});

testJobsOfProvider(scene, {
  async logIn() {
    const browser = new ConsoleVisitor(publicUrl, {
      '/api/login/oidc': (request) => start(request, { params: Promise.resolve({}) }),
      '/api/login/oidc/back': (request) => back(request, { params: Promise.resolve({}) }),
    });
    const page = await browser.go(`${publicUrl}/api/login/oidc`);
    await browser.go(`${page.url.href}?as=${subject}`);
    return browser.request(publicUrl).headers.get('cookie')!;
  },
  setIsDeveloper: (is) => provider.setClaims('first', claimsWith([is ? 'dev' : 'sales'])),
  replaceAccount: async () => void (subject = 'second'),
});
