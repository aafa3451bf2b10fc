// The suite `slow` (tests/suites.ts): files that need only Node, but a build or more than about 1.5 seconds of CPU time.
// `npm test` keeps the main tests of the tree, roles, charts, watches and ACLs even so, and also the simulations and the
// rules for size, imports and docs.
export const slowFiles = {
  api: '*',
  components: `
    editing/model editing/stored-style pages/acl-question pages/add-cluster pages/alerts
    pages/all-watches pages/audit pages/changes pages/defaults pages/job-reviews pages/locks
    pages/metrics pages/registry pages/reviews pages/unread-lists recovery/advice`,
  fuzz: 'fuzz',
  'lib/access': 'prefix-patterns',
  'lib/archive': 'generation presence',
  'lib/config': 'live-settings',
  'lib/data': `
    backup/retention compare/generated-values compare/value-relation editing/generated-fields
    formats/replacements history/block history/history imports/any-bytes imports/text-export
    parser-process/simple-text subtree/pace-control subtree/usage values/hostile values/messages`,
  'lib/launch': 'dev-restart',
  'lib/lenses': `
    bad-input dubbo-registry kafka kafka-subjects large-clickhouse large-data-platforms large-registries
    references unread`,
  'lib/recipes': 'disposal examples groups locks recipes',
  'lib/services': 'documented-limits reload request-limits routes terminal wrong-clock',
  'lib/services/bulk': `
    backups/backups backups/hold backups/incomplete backups/restore backups/s3 backups/scope
    backups/subtree compare/comparisons
    compare/large-sides compare/sync compare/what-counts
    jobs/advice jobs/approval jobs/chunks jobs/cleanup jobs/cleanup-run
    jobs/conditional-items jobs/copies jobs/interruptions jobs/jobs jobs/large-plans jobs/low-limit
    jobs/moves jobs/no-loss jobs/own-users jobs/permissions jobs/plan-checks jobs/released-results
    jobs/replace jobs/restored-queues jobs/set-values jobs/shutdown jobs/stated-access jobs/unanswered
    jobs/oidc-users jobs/present-masks jobs/present-roles
    jobs/wide-parent transfer/credentials transfer/exports transfer/from-copy transfer/uploads usage/usage`,
  'lib/services/core': `
    access/hidden-names access/name-prefixes access/planted-secrets audit/job-znodes
    databases/ensembles identity/assignment journal/broken-changes journal/lost-answers
    meter/overload parser-pool/limits
    probes/member-limits probes/readings/kept-readings probes/shared-address/address-monitor tasks`,
  'lib/services/ensemble': `
    agreement/comparison folders/folder-monitor metrics/early-rounds restarts/rolling sessions/readings`,
  'lib/services/entry': `
    assistant-answer assistant-secrets assistants login/oidc login/slow-directory managed-clusters/connection-test
    snapshots/upload users/users`,
  'lib/services/health': `
    alerts/outage-model alerts/silences alerts/unchecked-console alerts/unchecked-kinds alerts/unchecked-members alerts/unchecked-systems
    alerts/kafka-outages alerts/watch-messages checks/checks checks/znode-problems diagnosis/checks-off
    diagnosis/generated/clients/calm diagnosis/generated/clients/experience diagnosis/generated/incidents
    diagnosis/impact diagnosis/latency diagnosis/missing-members diagnosis/quota-uses diagnosis/slow-impact
    diagnosis/slow-probes dubbo-service lens-sessions lenses lenses-new lenses-recorded lenses-watched
    overview/clusters registry what-changed/compare`,
  'lib/services/history': `
    changes/authors-model
    changes/history-model recorder/handover-model recorder/readers restore/builds watches/all-watches
    watches/beside-recorder watches/deployment-model watches/differences watches/ignored
    watches/merged-writes watches/net-model watches/turns watches/watch-model`,
  rules: 'extending lint metrics-reference ports query-plans report surface',
  server: `
    net/client-tls net/fuzz net/limits processors/replica recorder/protects-leader recorder/spans
    recover/build recover/out-folder recover/uncertain runtime/rotating-file source/load storage/loader
    storage/power-loss storage/recovery storage/snapshot tools/compare-contents tools/live-folder tools/recover-accidents
    tools/recover-advice tools/recover-inspect tools/recover-verify tools/zk-data transport/socket-transport
    transport/trust-anchors tree/restore tree/stores`,
};
