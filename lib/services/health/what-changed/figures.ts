import type { MetricChange } from '@/lib/api/metric-changes';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localizeKey, type ServerTexts } from '@/lib/i18n/localize';
import { kindOfKey, namesZnode } from '@/lib/services/ensemble/metrics/key-kinds';

/** Decides how each mntr key is compared: as a level, a rate or an average. Keys have no `zk_`. Pure. */

type Unit = MetricChange['unit'];
type NameKey = keyof ServerTexts['evidence']['figures'];

export interface ComparedMetric {
  /** Equal for both metrics providers. */
  readonly id: string;
  readonly key: string;
  /** `events` are rare, so that a single one counts. The type of an `unknown` key follows from its values. */
  readonly mode: 'level' | 'rate' | 'events' | 'mean' | 'unknown';
  /** For a mean: the key that counts the samples in `key`. */
  readonly per?: string;
  readonly unit: Unit;
  /** Smaller differences do not matter. */
  readonly floor: number;
  readonly name?: NameKey;
  /** The top-level znode that it is about. */
  readonly znode?: string;
}

type Form = Pick<ComparedMetric, 'mode' | 'unit' | 'floor'>;

const level = (floor: number, unit: Unit = 'count'): Form => ({ mode: 'level', unit, floor });
const rate: Form = { mode: 'rate', unit: 'perSecond', floor: 2 };
const traffic: Form = { mode: 'rate', unit: 'bytesPerSecond', floor: 20_000 };
const events: Form = { mode: 'events', unit: 'perMinute', floor: 0.1 };
const time: Form = { mode: 'mean', unit: 'ms', floor: 20 };

/** By the key's default name. Each has a plain name in lib/i18n/en/server/figures.ts. */
const named: Readonly<Partial<Record<NameKey, Form>>> = {
  znode_count: level(100),
  ephemerals_count: level(10),
  watch_count: level(50),
  approximate_data_size: level(100_000, 'bytes'),
  num_alive_connections: level(5),
  global_sessions: level(5),
  outstanding_requests: level(10),
  open_file_descriptor_count: level(30),
  synced_followers: level(0.5),
  synced_observers: level(0.5),
  pending_syncs: level(2),
  quorum_size: level(0.5),
  probe_time: level(100, 'ms'),
  packets_received: rate,
  cnt_updatelatency: rate,
  cnt_readlatency: rate,
  connection_request_count: { ...rate, floor: 0.5 },
  sum_node_changed_watch_count: rate,
  sum_node_children_watch_count: rate,
  response_bytes: traffic,
  bytes_received_count: traffic,
  stale_sessions_expired: events,
  connection_revalidate_count: events,
  connection_rejected: events,
  auth_failed_count: events,
  unsuccessful_handshake: events,
  looking_count: events,
  snap_count: events,
  digest_mismatches_count: events,
  unrecoverable_error_count: events,
  large_requests_rejected: events,
  throttled_ops: events,
  fsync_threshold_exceed_count: events,
  cnt_snapshottime: events,
  cnt_jvm_pause_time_ms: events,
  sum_updatelatency: time,
  sum_readlatency: time,
  sum_fsynctime: time,
  sum_quorum_ack_latency: time,
  sum_commit_propagation_latency: time,
};

/** Statistics since the last reset hardly move. The other keys are clocks, ids, or describe a single request. */
const ignored = /^(avg|min|max|p\d+|last)_|[{,]quantile="|uptime$|^observer_master_id$|_created$/;
/** These repeat what the named rates say. */
const repeated =
  /^(packets_sent|proposal_count|commit_count|op_count_total|learner_\w+_received_count)$|^response_packet_|_(queued|removed)$/;

/** Converts `fsynctime_sum` to `sum_fsynctime`, and `write_per_namespace_count{key="a"}` to `cnt_a_write_per_namespace`. */
function defaultNameOf(key: string, has: (key: string) => boolean): string {
  const [, base, part, labels = ''] = /^([^{]+)_(sum|count|total)(\{.*\})?$/.exec(key) ?? [];
  if (base === undefined || key === 'op_count_total') return key;
  if (part === 'total') return base + labels;
  if (!has(`${base}_sum${labels}`)) return key;
  const label = /^\{key="(.*?)",?\}$/.exec(labels)?.[1];
  return `${part === 'sum' ? 'sum' : 'cnt'}_${label === undefined ? base + labels : `${label}_${base}`}`;
}

function formOf(id: string, key: string): (Form & Pick<ComparedMetric, 'name' | 'znode'>) | null {
  if (Object.hasOwn(named, id)) return { ...named[id as NameKey]!, name: id as NameKey };
  const [, part, znode, what] = /^(cnt|sum)_(.+)_(read|write)_per_namespace$/.exec(id) ?? [];
  if (znode !== undefined) {
    if (part === 'cnt') return { ...rate, znode, name: what === 'read' ? 'readsBelow' : 'writesBelow' };
    return { ...traffic, znode, name: what === 'read' ? 'bytesReadBelow' : 'bytesWrittenBelow' };
  }
  if (ignored.test(key) || repeated.test(id) || id.startsWith('cnt_') || namesZnode(id)) return null;
  if (id.startsWith('sum_')) return /time|latency|_ms$/.test(id) ? time : { ...time, unit: 'count' };
  const kind = kindOfKey(key);
  if (kind === 'counter') return id.includes('bytes') ? traffic : rate;
  return { ...level(5), mode: kind === 'gauge' ? 'level' : 'unknown' };
}

export function figuresOf(keys: ReadonlySet<string>): ComparedMetric[] {
  const byId = new Map([...keys].map((key) => [defaultNameOf(key, (other) => keys.has(other)), key]));
  return [...byId].flatMap(([id, key]): ComparedMetric[] => {
    const form = formOf(id, key);
    if (form?.mode !== 'mean') return form === null ? [] : [{ id, key, ...form }];
    const per = byId.get(`cnt_${id.slice('sum_'.length)}`);
    return per === undefined ? [] : [{ id, key, per, ...form }];
  });
}

export const nameOf = ({ name, znode = '' }: ComparedMetric): LocalizedText | null =>
  name === undefined ? null : localizeKey(`evidence.figures.${name}`, { path: `/${znode}` });
