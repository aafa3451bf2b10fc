// Which command runs which test file (docs/develop/testing.md).
//
// `files` maps a folder of `tests` to the names of its files, without `.test.ts`. A name that ends in `*` is a prefix. If several
// names match a file, the longest wins. `needs` has keys of tests/runner/needs.ts; every system test may also use its `basics`.
import type { needs } from './runner/needs.ts';
import { slowFiles } from './slow-files.ts';

export interface Suite {
  about: string;
  files?: Record<string, string>;
  isNodeOnly?: boolean;
  needs?: (keyof typeof needs)[];
  /** Only a subject has one. */
  share?: number;
}

export const suites: Record<string, Suite> = {
  fast: {
    about: 'The cheap tests that need only Node',
    isNodeOnly: true,
    files: {
      bench: '*',
      components: '*',
      faults: '*',
      fuzz: '*',
      lib: '*',
      rules: '*',
      server: '*',
      sim: '*',
    },
  },
  slow: { about: 'The other tests that need only Node', isNodeOnly: true, files: slowFiles },
  core: {
    about: 'The system tests that CI always runs',
    needs: ['ssh', 'root'],
    files: {
      e2e: `
        tree editing bundled metrics watches acl-change acl-summary pages confirm create-parents fields
        children-table company-* find imports backups compare history approval terminal forms
        first-minute chinese clicks no-provider failed-loads`,
      interop: 'console-znodes console-live cleanup conformance/conformance ensemble-mixed recovery replay',
      process: 'abandoned-downloads durability node-warnings releases revocations commands/table',
      install: 'installed',
    },
  },

  // The subjects. CI runs those of one share, so keep the shares about equally long.
  explorer: {
    about: 'The tree’s keyboard, menus, readers, value formats and unusual names',
    share: 5,
    needs: ['yamlParsers'],
    files: {
      e2e: `
        explorer edges places marks tabs reader hex protobuf znode-status form-input readable-names
        hostile-names rows encodings`,
      interop: 'console-forms tree-copy value-parsers',
      field: 'console-names console-trees console-encodings',
    },
  },
  pages: {
    about: 'The frame, the palette, the guide and the tutorial',
    share: 6,
    files: {
      e2e: `
        add-cluster display everyday-pages first-start fleet frame guide hostile-pages living overview-outages
        palette palette-focus readme-pictures returning shortcuts silent-stream terms tutorial`,
      interop: 'living local-ensembles other-members',
    },
  },
  firefox: {
    about: 'The tutorial in Firefox',
    share: 6,
    needs: ['firefox'],
    files: { e2e: 'tutorial-firefox' },
  },
  jobs: {
    about: 'Bulk changes, exports, backups and restores',
    share: 6,
    needs: ['libreOffice', 'root'],
    files: {
      e2e: 'exports plan speed usage',
      interop: `
        acl-change acl-summary backup-command backups cleanup-killed compare-command console-recreated
        exports restored-kinds restored-queues`,
      process: 'abandoned-restore job-finish-steps',
      field: 'console-backend',
    },
  },
  history: {
    about: 'The recorder, past states and undo',
    share: 6,
    needs: ['ldap'],
    files: {
      e2e: 'changes recorder timeline',
      interop: `
        compare-moments console-all-changes console-past console-rebuilt console-recorder*
        console-undo-others console-watch-recorder recorder*`,
      field: 'console-history keeper-recorder',
    },
  },
  watches: {
    about: 'Users’ watches against a model, and at their limits',
    share: 1,
    files: { interop: 'watch-limits watch-model' },
  },
  charts: {
    about: 'Latency probes, load, Prometheus and Grafana',
    share: 2,
    needs: ['cCompiler', 'prometheus'],
    files: {
      e2e: 'current-latency first-charts load metrics-latency prometheus',
      interop: 'chart-stalls charts early-charts grafana-dashboard latency-probe load metrics',
    },
  },
  members: {
    about: 'Probes, clients, locks, reconfiguration and rolling restarts',
    share: 4,
    needs: ['ssh', 'root'],
    files: {
      e2e: 'clients ensemble holds identity rolling-restart shared-address unread',
      interop: `
        cluster-replaced console-faults console-probes console-reconfig console-restart* console-unread
        ensemble-identity folder-sizes server-lists shared-address`,
    },
  },
  diagnosis: {
    about: 'Incidents on real members, and the verdict',
    share: 2,
    needs: ['cCompiler', 'root'],
    files: {
      e2e: 'availability incidents intended-loss outages',
      interop: 'incidents/* console-known-faults console-quiet* console-quorum-lost log-findings member-logs',
    },
  },
  alerts: {
    about: 'Checks, alert targets and Alertmanager',
    share: 5,
    needs: ['prometheus', 'mail', 'proxies', 'root'],
    files: { e2e: 'alerts checks heartbeat', process: 'alert*' },
  },
  recovery: {
    about: 'Damaged data folders, snapshots and recovery advice',
    share: 5,
    files: {
      e2e: 'recovery snapshots',
      interop:
        'accidents advice advice-memory damaged-data data-directory empty-data former-leader live-folders zk-data-logs',
      process: 'interrupted-files large-snapshot piped-files toolkits zk-data zk-data-verdicts',
    },
  },
  disks: {
    about: 'Full disks and the console’s disk budget',
    share: 6,
    needs: ['root'],
    files: {
      e2e: 'storage',
      process: 'aged-folder console-failures disk-budget full-disk-* import-full-disk newer-data',
    },
  },
  s3: {
    about: 'Backups and the console’s archives in S3',
    share: 3,
    needs: ['seaweedfs'],
    files: { e2e: 'takeover', process: 'archive-generations archives s3-* takeover*' },
  },
  lenses: {
    about: 'Real systems under their lenses',
    share: 4,
    needs: ['lensSystems', 'root'],
    files: { e2e: 'lens*', interop: 'console-dubbo-answer console-unreadable-znodes', lenses: '*' },
  },
  login: {
    about: 'Logins, roles, tokens, the audit log and MCP',
    share: 3,
    needs: ['ldap', 'proxies'],
    files: {
      e2e: 'accounts assistants audit login* masks partly shared-browser',
      interop: 'ldap ldap-jobs',
      process: 'accounts api-fuzz audit-verify',
    },
  },
  tls: {
    about: 'TLS, SASL and secrets',
    share: 4,
    files: {
      e2e: 'credentials secrets secured',
      interop: `
        client-sasl client-tls closed-root console-sasl console-tls distinguished-names quorum-security`,
    },
  },
  kerberos: {
    about: 'Kerberos for clients, members and the console',
    share: 1,
    needs: ['kerberos'],
    files: { e2e: 'kerberos', interop: 'company-setups kerberos* krb5-conf' },
  },
  ssh: {
    about: 'Jump hosts, SSH keys and SOCKS5',
    share: 3,
    needs: ['ssh', 'root'],
    files: { interop: 'console-jump-host', process: 'jump-hosts ssh-*' },
  },
  proxies: {
    about: 'The console behind web proxies',
    share: 6,
    needs: ['proxies', 'prometheus'],
    files: { e2e: 'proxied sub-path', process: 'proxies*' },
  },
  clients: {
    about: 'Java, C and Python clients, the recipes and zkCli',
    share: 5,
    needs: ['cCompiler'],
    files: {
      interop: 'clients kazoo package-examples shared-locks zk-cli',
      process: 'zk-cli',
      field: 'client',
    },
  },
  commands: {
    about: 'Every subcommand with pipes, a full disk, a signal and running servers',
    share: 1,
    files: { process: 'commands/commands' },
  },
  server: {
    about: 'One server: AdminServer, limits, scripts and hostile peers',
    share: 6,
    files: {
      interop: 'admin-server audit differences local-sessions read-only stale-requests',
      process: `
        apache-pid-file default-config hostile-peers log-output many-connections slow-readers zk-server
        local-ensemble`,
      field: 'own-network server-requests server-semantics',
    },
  },
  replication: {
    about: 'Migration, reconfiguration and faults in an ensemble',
    share: 4,
    needs: ['cCompiler', 'root'],
    files: {
      interop: 'join-under-load leader-serves migration observer-masters reconfig',
      process: 'faults resize-seeds stalled-disk zk-rolling',
    },
  },
  versions: {
    about: 'Everyday tasks on old releases and unusual installations',
    share: 2,
    files: { interop: 'everyday/everyday old-releases', field: 'clickhouse-keeper' },
  },
  launcher: {
    about: '`npm start`, signals and systemd',
    share: 4,
    needs: ['systemd', 'cCompiler', 'root'],
    files: {
      process:
        'folder-in-use ipv6 linux node-libraries server-stop signals staged-faults start supervisor systemd tls-peers',
    },
  },
  packaging: {
    about: '`npm run dev`, installation from git, releases, Node versions and the workflows',
    share: 3,
    needs: ['actionlint', 'helm'],
    files: { e2e: 'hot-reload', install: 'build-commit node-versions project release workflows' },
  },
  portable: {
    about: 'The portable builds, and Windows’s commands under Wine',
    share: 1,
    needs: ['wine', 'nodeBinary', 'root'],
    files: { portable: '*' },
  },
  kubernetes: {
    about: 'The image, the Helm chart and a real control plane',
    share: 3,
    needs: ['containers', 'helm', 'kubernetes', 'root'],
    files: {
      install: 'chart-surface cluster empty-members helm helm-pods image',
      process: 'container-entrypoint',
    },
  },
  samples: {
    about: 'Sample files from other systems',
    share: 1,
    needs: ['samples'],
    files: {
      field: `
        console-connect console-files console-values server-clients server-configs server-data
        server-security`,
    },
  },
  seeds: { about: 'More seeds of the simulations', share: 5, files: { sim: 'more-seeds' } },
  // This one runs files of other suites (tests/runner/selection.ts).
  extended: {
    about: 'The tests with the tag `extended` in `fast`, `slow` and `core`',
    share: 2,
    needs: ['ssh', 'root'],
  },
};

export function suiteNamed(name: string) {
  const suite = suites[name];
  if (suite === undefined) throw new RangeError(`The suite ${name} is not in tests/suites.ts.`);
  return suite;
}
