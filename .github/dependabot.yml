version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      # Zoodeck relies on internals of these, so each gets its own pull request.
      compatible:
        update-types: [minor, patch]
        exclude-patterns:
          [
            next,
            recharts,
            node-zookeeper-client,
            ssh2,
            node-forge,
            zod,
            esbuild,
            playwright-core,
            vitest,
            '@vitest/*',
          ]
    ignore:
      # The types follow the oldest supported Node version.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
