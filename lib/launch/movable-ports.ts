import { isLoopback } from '@/lib/base/loopback';
import type { ConfigInputs } from '@/lib/config/resolve';
import type { ConsoleSettings } from '@/lib/config/settings';

/** Decides whether a start may avoid a taken port, or must fail because others rely on that port. */

export interface MovablePorts {
  /** The console may use the next free port. */
  readonly console: boolean;
  /** The bundled ensemble may stay stopped, and start on other ports. */
  readonly bundled: boolean;
}

/** Docker sets neither, but a port that it publishes needs an address other than loopback. */
const containerVariables = ['container', 'KUBERNETES_SERVICE_HOST'];
/** Of systemd, supervisord and PM2. A desktop's terminal can inherit systemd's, so they count only without a terminal. */
const serviceVariables = ['INVOCATION_ID', 'SUPERVISOR_ENABLED', 'pm_id'];

function isDeployed({ env, file }: ConfigInputs, settings: ConsoleSettings, hasTerminal: boolean): boolean {
  const isSet = (name: string): boolean => (env[name] ?? '') !== '';
  const isOfLaunchd = /^(?!0$|application\.)./.test(env.XPC_SERVICE_NAME ?? '');
  return (
    !isLoopback(settings.host) ||
    settings.trustedProxies.length > 0 ||
    settings.allowedHosts.length > 0 ||
    settings.basePath !== '' ||
    file?.content.login !== undefined ||
    containerVariables.some(isSet) ||
    (!hasTerminal && (serviceVariables.some(isSet) || isOfLaunchd))
  );
}

export function movablePorts(
  inputs: ConfigInputs,
  settings: ConsoleSettings,
  hasTerminal: boolean,
): MovablePorts {
  if (isDeployed(inputs, settings, hasTerminal)) return { console: false, bundled: false };
  const { options, env, file } = inputs;
  const hasNone = (...values: unknown[]): boolean =>
    values.every((value) => value === undefined || value === '' || value === false);
  return {
    console: hasNone(options.port, env.ZOODECK_PORT, file?.content.port),
    bundled: hasNone(
      options.serverPort,
      env.ZOODECK_SERVER_PORT,
      options.peerPort,
      env.ZOODECK_PEER_PORT,
      options.withServer,
      options.single,
      /^(1|true)$/.test(env.ZOODECK_SINGLE ?? ''),
    ),
  };
}
