#!/usr/bin/env node
// The entry point of `npm start` and `zoodeck`. It checks Node, rebuilds stale bundles in a checkout, and calls
// main.ts. It uses old syntax, so that an old Node can still print the version error.
import { existsSync } from 'fs';
import { nodeFault } from './node-version.mjs';

/** @import { Builder } from './main' */

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  process.stderr.write(message + '\n');
  process.exit(1);
}

/**
 * An installed package is prebuilt, and has no build.ts.
 * @returns {Promise<Builder & { launcherUrl: string, buildBundles(): Promise<void> }>}
 */
function installation() {
  return existsSync(new URL('./build.ts', import.meta.url)) ? import('./build.ts') : import('./built.mjs');
}

const fault = nodeFault(process.versions.node);
if (fault) {
  fail(fault);
} else {
  installation()
    .catch(function (error) {
      if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
      fail('The packages Zoodeck needs are not installed. Run `npm ci` in ' + process.cwd() + ' first.');
    })
    .then(function (build) {
      return build.buildBundles().then(function () {
        return import(build.launcherUrl).then(function (launcher) {
          return launcher.main(process.argv.slice(2), build);
        });
      });
    })
    .catch(function (error) {
      fail(error.message);
    });
}
