import { builtBasePath } from './lib/launch/built-base-path.ts';

// A development build is not rewritten, so it is built for its actual base path (lib/launch/console-server.ts).
const basePath = process.env.ZOODECK_DEV_BASE_PATH ?? builtBasePath;
const isDevelopment = process.env.ZOODECK_DEV_BASE_PATH !== undefined;
// The package's inventory reads the build's inputs from source maps (lib/launch/build-inputs.ts).
const listsInputs = process.env.ZOODECK_BUILD_SOURCE_MAPS !== undefined;

/** @type {import('next').NextConfig} */
const config = {
  // Collects the files of node_modules that the server needs, for the npm package (lib/launch/package/console.ts).
  output: 'standalone',
  // The trace matches computed paths, such as `${folder}/watches`, against the project's files, though the console reads none
  // of them. These patterns apply at any depth, so `lib` or `server` would also exclude parts of packages and of the build.
  outputFileTracingExcludes: {
    '/**': [
      'tests/**',
      'docs/**',
      'data/*/**',
      'dist/{console,recorder}/**',
      'server/deploy/**',
      '*.{ts,tsx,md}',
    ],
  },
  basePath,
  env: { ZOODECK_BUILT_BASE_PATH: basePath },
  redirects: async () => [
    // The launcher adds this header (`pageHeader` in lib/config/host.ts), so only `next start` and `next dev` redirect.
    {
      source: '/:path((?!.*use-npm-start$).*)',
      missing: [{ type: 'header', key: 'x-zoodeck-page' }],
      destination: `${basePath}/use-npm-start`,
      basePath: false,
      permanent: false,
    },
    { source: '/c/:cluster', destination: '/c/:cluster/overview', permanent: false },
    { source: '/settings', destination: '/settings/clusters', permanent: false },
  ],
  reactStrictMode: true,
  productionBrowserSourceMaps: listsInputs,
  poweredByHeader: false,
  // The console compresses its own replies, and never a revealed secret (lib/services/core/http/compressed.ts).
  compress: false,
  // Types are checked by `npm run typecheck`, once, not on every user's first start.
  typescript: { ignoreBuildErrors: true },
  // These packages hold sockets or streams, so they are loaded from node_modules and never bundled.
  serverExternalPackages: ['node-zookeeper-client', 'pino', 'ssh2'],
  turbopack: {
    resolveAlias: {
      // Messages are compiled on the server (lib/i18n/compiled.ts), so the formatter needs no parser.
      'use-intl/format-message': 'use-intl/format-message/format-only',
      // Turbopack follows this module's re-exports past the call that loads the tables of GBK and other multi-byte encodings.
      '@exodus/bytes/encoding-browser.js': {
        browser: '@exodus/bytes/encoding-browser.js',
        default: '@exodus/bytes/encoding.js',
      },
    },
  },
  experimental: {
    optimizePackageImports: ['lucide-react', '@base-ui/react'],
    // Load each route on its first request, because loading all of them would delay the first page.
    preloadEntriesOnStart: false,
    // Each of these would slow down the build at the first start. Development keeps its source maps.
    turbopackSourceMaps: isDevelopment || listsInputs,
    turbopackInputSourceMaps: isDevelopment,
    turbopackFileSystemCacheForBuild: false,
    // This also preserves function names in logged stack traces.
    turbopackMinify: { server: false },
  },
};

export default config;
