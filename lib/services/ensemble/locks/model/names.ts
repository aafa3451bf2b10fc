/**
 * Recognises the znodes of lock and election recipes by name, because recipes store nothing else.
 *
 * - Curator (`LockInternals`, `LeaderLatch`, `InterProcessReadWriteLock`, `InterProcessSemaphoreV2`) and its ports:
 *   `_c_<uuid>-lock-0000000001`, `-latch-`, `-__READ__`, `-__WRIT__`, `-lease-`. The `_c_<uuid>-` prefix is optional.
 *   LeaderSelector is an InterProcessMutex, so it looks like a lock.
 * - kazoo (`kazoo.recipe.lock`, `.party`): `<uuid>__lock__0000000001`, `__rlock__`, a semaphore's lease `<uuid>`, and a
 *   party's member `<uuid>__party__`.
 * - Zoodeck (lib/recipes): `<token>-exclusive-lock-0000000001` and `-shared-lock-`, for locks and elections.
 * - Elections without a queue: one ephemeral that all candidates try to create (`leader`).
 * - Registries, in which no entry waits: HiveServer2, Kyuubi and Spark's Thrift server (`serverUri=…;sequence=…`), and
 *   Hive's LLAP daemons (`worker-…`).
 * - Plain: any other ephemeral that ends in a sequence number.
 */
export type RecipeFamily = 'curator' | 'kazoo' | 'zoodeck' | 'hadoop' | 'kafka' | 'hbase' | 'hive' | 'plain';

/**
 * `lock` and `latch` admit one holder at a time, and `plain` may be either. `readWrite` admits several readers. A
 * `lease` is one of several slots, a `member` never waits, and the owner of a `leader` znode leads.
 */
export type RecipeKind = 'lock' | 'readWrite' | 'latch' | 'leader' | 'lease' | 'member' | 'plain';

export interface RecognisedName {
  readonly name: string;
  readonly family: RecipeFamily;
  readonly kind: RecipeKind;
  /** For `readWrite`: whether it is a reader. */
  readonly reads: boolean;
  /** Its position in the queue, or null for a name without a sequence number. */
  readonly sequence: number | null;
}

const protection = '(?:_c_[0-9a-fA-F-]{32,36}-)?';
/** ZooKeeper pads to ten digits. After 2^31 the counter wraps to negative numbers, which have a sign. */
const number = '(\\d{10}|-\\d{9,10})';

interface Pattern {
  readonly pattern: RegExp;
  readonly family: RecipeFamily;
  readonly kind: RecipeKind;
  readonly reads?: boolean;
}

const patterns: readonly Pattern[] = [
  { pattern: new RegExp(`^${protection}lock-${number}$`), family: 'curator', kind: 'lock' },
  { pattern: new RegExp(`^${protection}latch-${number}$`), family: 'curator', kind: 'latch' },
  { pattern: new RegExp(`^${protection}lease-${number}$`), family: 'curator', kind: 'lease' },
  {
    pattern: new RegExp(`^${protection}__READ__${number}$`),
    family: 'curator',
    kind: 'readWrite',
    reads: true,
  },
  { pattern: new RegExp(`^${protection}__WRIT__${number}$`), family: 'curator', kind: 'readWrite' },
  { pattern: new RegExp(`^[0-9a-f-]{32,36}__lock__${number}$`), family: 'kazoo', kind: 'lock' },
  {
    pattern: new RegExp(`^[0-9a-f-]{32,36}__rlock__${number}$`),
    family: 'kazoo',
    kind: 'readWrite',
    reads: true,
  },
  { pattern: new RegExp(`^.+-exclusive-lock-${number}$`), family: 'zoodeck', kind: 'readWrite' },
  { pattern: new RegExp(`^.+-shared-lock-${number}$`), family: 'zoodeck', kind: 'readWrite', reads: true },
  { pattern: /^[0-9a-f]{32}__party__$/, family: 'kazoo', kind: 'member' },
  { pattern: /^[0-9a-f]{32}$/, family: 'kazoo', kind: 'lease' },
  // A list of properties describes a service instance, as in HiveServer2. All instances are active.
  { pattern: /^(?:[\w.]+=[^;=]*;)+[\w.]+=(\d{10})$/, family: 'plain', kind: 'member' },
  { pattern: /^ActiveStandbyElectorLock$/, family: 'hadoop', kind: 'leader' },
  { pattern: /^controller$/, family: 'kafka', kind: 'leader' },
  { pattern: /^master$/, family: 'hbase', kind: 'leader' },
  { pattern: new RegExp(`^worker-${number}$`), family: 'hive', kind: 'member' },
];
/**
 * Exactly ten digits, because a longer number is a time, as in HBase's `host,16020,1764460000000`. A preceding dash
 * could be a separator, so it is not read as a sign.
 */
const plain = /(?<!\d)(\d{10})$/;

export function recognise(name: string): RecognisedName | null {
  for (const { pattern, family, kind, reads = false } of patterns) {
    const match = pattern.exec(name);
    if (match === null) continue;
    const sequence = match[1] === undefined ? null : Number(match[1]);
    return { name, family, kind, reads, sequence };
  }
  const digits = plain.exec(name)?.[1];
  if (digits === undefined) return null;
  return { name, family: 'plain', kind: 'plain', reads: false, sequence: Number(digits) };
}

/** Compares in creation order, allowing for the counter's wrap to negative numbers. */
export function compareSequence(left: number | null, right: number | null): number {
  if (left === null || right === null) return Number(left === null) - Number(right === null);
  return left < 0 !== right < 0 ? right - left : left - right;
}
