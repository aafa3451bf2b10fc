import { builtBasePath } from './lib/launch/built-base-path.mjs';

// Development is not rewritten, so it is built for the sub-path it is started with (lib/launch/console-server.ts).
const basePath = process.env.ZOODECK_DEV_BASE_PATH ?? builtBasePath;
const isDevelopment = process.env.ZOODECK_DEV_BASE_PATH !== undefined;

/** @type {import('next').NextConfig} */
const config = {
  // Collects what serving takes of node_modules: the npm package holds that (lib/launch/package/console.mjs).
  output: 'standalone',
  basePath,
  env: { ZOODECK_BUILT_BASE_PATH: basePath },
  // Addresses of earlier versions, which people have in bookmarks and runbooks.
  redirects: async () => [
    { source: '/c/:cluster/ensemble', destination: '/c/:cluster/members', permanent: false },
    { source: '/c/:cluster/live', destination: '/c/:cluster/changes', permanent: false },
    { source: '/c/:cluster/history', destination: '/c/:cluster/changes', permanent: false },
    { source: '/c/:cluster/search', destination: '/c/:cluster/tree/search', permanent: false },
  ],
  reactStrictMode: true,
  poweredByHeader: false,
  // Types are checked by `npm run typecheck`, once, not on every user's first start.
  typescript: { ignoreBuildErrors: true },
  // These hold sockets or a native library; they are loaded from node_modules, never bundled.
  serverExternalPackages: ['libsql', 'node-zookeeper-client', 'pino', 'ssh2'],
  turbopack: {
    resolveAlias: {
      // Messages are compiled on the server (lib/i18n/compiled.ts), so the formatter needs no parser.
      'use-intl/format-message': 'use-intl/format-message/format-only',
      // Charts draw numbers over numbers, so recharts gets the scales for them and no others.
      'victory-vendor/d3-scale': './components/metrics/scales.ts',
    },
  },
  experimental: {
    optimizePackageImports: ['lucide-react', '@base-ui/react'],
    // Each route is loaded when it is first asked for: loading all of them would delay the first page.
    preloadEntriesOnStart: false,
    // Each of these would slow down the first start (docs/performance.md). Development keeps its source maps.
    turbopackSourceMaps: isDevelopment,
    turbopackInputSourceMaps: isDevelopment,
    turbopackFileSystemCacheForBuild: false,
    // This also keeps the functions' names in the stack traces of the log.
    turbopackMinify: { server: false },
  },
};

export default config;
