// The part of this package that oidc-provider-main.ts uses. It has no types of its own.
declare module 'oidc-provider' {
  import type { IncomingMessage, ServerResponse } from 'node:http';

  interface Context {
    body: string;
    oidc: { client: { clientId: string }; session: { accountId: string } };
  }

  interface Grant {
    addOIDCScope(scope: string): void;
    addResourceScope(resource: string, scope: string): void;
    save(): Promise<string>;
  }

  interface Configuration {
    [setting: string]: unknown;
    findAccount(context: Context, accountId: string): object;
    features: {
      [feature: string]: object;
      rpInitiatedLogout: {
        enabled: boolean;
        logoutSource(context: Context, form: string): void;
        postLogoutSuccessSource(context: Context): void;
      };
    };
    renderError(context: Context, out: { error: string }): void;
    interactions: { url(context: Context, interaction: { uid: string }): string };
    loadExistingGrant(context: Context): Promise<Grant>;
  }

  export default class Provider {
    constructor(issuer: string, configuration: Configuration);
    readonly Grant: new (owner: { clientId: string; accountId: string }) => Grant;
    on(event: 'server_error', listener: (context: Context, error: Error) => void): this;
    callback(): (request: IncomingMessage, response: ServerResponse) => Promise<void>;
    interactionFinished(request: IncomingMessage, response: ServerResponse, result: object): Promise<void>;
  }
}
