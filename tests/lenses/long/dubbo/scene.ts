import type { Cause, Step } from '../../../support/lens-trees/dubbo-calls';
import type { Settings } from '../stage';

/** The name of each release in archives.ts. */
export const archiveOf = {
  '2.7.7': 'dubbo-2.7.7',
  '2.7.23': 'dubbo-2.7',
  '3.0.8': 'dubbo-3.0',
  '3.3.6': 'dubbo',
} as const;

export interface Application {
  readonly release: keyof typeof archiveOf;
  /** Parameters of the registry's URL, such as `group`. */
  readonly registry?: Readonly<Record<string, string>>;
  /** The group of a second registry. */
  readonly secondGroup?: string;
  /** Java's system properties. */
  readonly properties?: Settings;
}

export interface Provider extends Application {
  /** Each is `name:port`. The default is `dubbo:20880`. */
  readonly protocols?: readonly string[];
  /** It is killed before the consumers start. */
  readonly isKilled?: boolean;
  /** Changes the metadata in its instance's znode. */
  readonly editInstance?: (metadata: Record<string, string>) => void;
}

export interface Consumer extends Application {
  readonly step?: Step;
}

/** The settings of a service or a reference. Other keys become parameters of its URL. */
export interface ServiceSettings {
  readonly version?: string;
  readonly group?: string;
  readonly protocol?: string;
  readonly [parameter: string]: string | undefined;
}

/** Values by path. A znode whose value is null is deleted. */
export type Znodes = Readonly<Record<string, string | null>>;

/** A scene has its own interface, which is named after it. */
export interface Scene {
  readonly name: string;
  /** The providers that export the interface, by application. */
  readonly offers: Readonly<Record<string, ServiceSettings>>;
  readonly asks?: ServiceSettings;
  /** The consumers that call it, by application. Each has the cause of its failure, or null if its call succeeds. */
  readonly outcomes: Readonly<Record<string, Cause | null>>;
  /** A failure reports "No provider available", or this text. */
  readonly otherError?: string;
  /** Written before the providers start, because they also apply rules. */
  readonly rules?: (service: string) => Znodes;
  /** Written after the providers have started, and before the consumers start. */
  readonly edits?: (service: string, addressOf: (application: string) => string) => Znodes;
}

/** The applications that share one ensemble. */
export interface Setup {
  readonly name: string;
  readonly providers: Readonly<Record<string, Provider>>;
  readonly consumers: Readonly<Record<string, Consumer>>;
  readonly rules?: Znodes;
  readonly scenes: readonly Scene[];
}

export function interfaceOf(sceneName: string): string {
  const words = sceneName.split(/[^a-z\d]+/i).map((word) => word.charAt(0).toUpperCase() + word.slice(1));
  return `com.example.judge.${words.join('')}Service`;
}

export function provider3(
  mode: 'interface' | 'instance' | 'all',
  metadata: 'local' | 'remote' = 'local',
): Provider {
  return {
    release: '3.3.6',
    properties: {
      'dubbo.application.register-mode': mode,
      ...(metadata === 'remote' && { 'dubbo.application.metadata-type': metadata }),
    },
  };
}

/** The consumers of most scenes. */
export const carts = { cart2: { release: '2.7.23' }, cart3: { release: '3.3.6' } } as const;
export const both = (cause: Cause | null): Scene['outcomes'] => ({ cart2: cause, cart3: cause });

/** The name of a znode that holds a URL. */
export const urlZnode = (base: string, parameters: Readonly<Record<string, string>>): string =>
  encodeURIComponent(
    `${base}?${Object.entries(parameters)
      .map(([key, value]) => `${key}=${value}`)
      .join('&')}`,
  );
