// The suite `slow` (tests/suites.mjs): files that need only Node, but a build or more than about 1.5 seconds of CPU time.
// The services of the tree, roles, charts, watches and ACLs stay in `npm test` even so, as do the simulations and the
// rules for size, imports and docs.
export const slowFiles = {
  api: '*',
  components:
    'editing/model editing/stored-style pages/add-cluster pages/job-reviews pages/metrics pages/registry pages/reviews',
  fuzz: 'fuzz',
  'lib/config': 'live-settings',
  'lib/data': `
    backup/retention compare/generated-values editing/generated-fields history/block history/history
    imports/any-bytes imports/text-export parser-process/simple-text subtree/pace-control subtree/usage formats/replacements
    values/hostile
    values/messages`,
  'lib/lenses': 'bad-input kafka references',
  'lib/recipes': 'examples groups locks',
  'lib/services': 'documented-limits request-limits routes terminal',
  'lib/services/bulk': `
    backups/backups backups/hold backups/restore backups/subtree compare/large-sides jobs/advice jobs/approval jobs/chunks
    jobs/cleanup jobs/cleanup-run jobs/interruptions jobs/large-plans jobs/no-loss jobs/plan-checks
    jobs/released-results jobs/restored-queues jobs/permissions
    jobs/copies jobs/stated-access jobs/shutdown jobs/wide-parent transfer/exports`,
  'lib/services/core': `
    access/hidden-names journal/broken-changes parser-pool/limits probes/address-monitor probes/kept-readings
    probes/member-limits`,
  'lib/services/ensemble':
    'agreement/comparison folders/folder-monitor metrics/early-rounds restarts/rolling',
  'lib/services/entry': `
    assistant-answer assistants login/oidc managed-clusters/connection-test snapshots/upload users/users`,
  'lib/services/health': `
    checks/checks diagnosis/generated/clients/experience diagnosis/generated/incidents diagnosis/latency
    diagnosis/slow-harm diagnosis/slow-probes lenses-recorded overview/clusters registry`,
  'lib/services/history': `
    changes/history-model recorder/handover-model recorder/readers restore/builds watches/all-watches
    watches/differences watches/ignored watches/net-model
    watches/turns watches/watch-model`,
  rules: 'report lint metrics-reference ports query-plans surface',
  server: `
    net/fuzz net/limits recorder/spans recover/build recover/out-folder source/load storage/power-loss
    storage/snapshot tools/recover-accidents tools/recover-inspect tools/zk-data transport/socket-transport`,
};
