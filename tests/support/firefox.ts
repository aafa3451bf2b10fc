import { firefox, type Browser } from 'playwright-core';

/**
 * Launches the system's Firefox over WebDriver BiDi. It resolves no host names, and exits rather than connect to another machine.
 *
 * Type with `pressSequentially`, because React does not notice `fill` here. Playwright's screenshots violate the page's
 * Content Security Policy.
 */
export function launchFirefox(): Promise<Browser> {
  return firefox.launch({
    channel: 'moz-firefox',
    executablePath: '/usr/bin/firefox-esr',
    env: { ...process.env, MOZ_DISABLE_NONLOCAL_CONNECTIONS: '1' },
    // Playwright's profile already turns off updates, telemetry and Safe Browsing.
    firefoxUserPrefs: {
      'network.dns.disabled': true,
      'network.trr.mode': 5,
      'network.proxy.type': 0,
      'network.captive-portal-service.enabled': false,
      'browser.region.network.url': '',
      'dom.push.connection.enabled': false,
      'extensions.systemAddon.update.enabled': false,
      'services.settings.server': 'data:,#remote-settings-dummy/v1',
      // BiDi cannot emulate media features.
      'ui.prefersReducedMotion': 1,
    },
  });
}
