import { joinByteArrays, startsWith } from '../bytes';
import { defineMessages } from '../definitions';
import type { Plain } from '../plain';
import { readWire } from '../protobuf';
import { ValueFormatError, attempt } from '../decoded-value';
import { readProductMessage, writeProductMessage, type ProductMessages } from './product-messages';

/** Apache HBase stores protobuf messages after a magic prefix. The definitions come from its sources. */

const message = defineMessages(`
  RegionState = OFFLINE PENDING_OPEN OPENING OPEN PENDING_CLOSE CLOSING CLOSED SPLITTING SPLIT FAILED_OPEN FAILED_CLOSE MERGING MERGED SPLITTING_NEW MERGING_NEW ABNORMALLY_CLOSED
  TableState = ENABLED DISABLED DISABLING ENABLING
  PeerState = ENABLED DISABLED
  TaskState = UNASSIGNED OWNED RESIGNED DONE ERR
  ServerName: 1 host_name text!, 2 port uint, 3 start_code uint
  VersionInfo: 1 version text!, 2 url text, 3 revision text, 4 user text, 5 date text, 6 src_checksum text, 7 version_major uint, 8 version_minor uint
  Pair: 1 name text!, 2 value text!
  BytesPair: 1 first bytes!, 2 second bytes!
  TableName: 1 namespace bytes!, 2 qualifier bytes!
  TableFamilies: 1 table_name TableName, 2 families bytes*
  Master: 1 master ServerName!, 2 rpc_version uint, 3 info_port uint
  MetaRegionServer: 1 server ServerName!, 2 rpc_version uint, 3 state RegionState
  RegionServerInfo: 1 info_port int, 2 version_info VersionInfo
  ClusterUp: 1 start_date text!
  ClusterId: 1 cluster_id text!
  Table: 1 state TableState!
  TableLock: 1 table_name TableName, 2 lock_owner ServerName, 3 thread_id int, 4 is_shared bool, 5 purpose text, 6 create_time int
  RegionTransition: 1 event_type_code uint!, 2 region_name bytes!, 3 create_time uint!, 4 server_name ServerName!, 5 payload bytes
  SplitLogTask: 1 state TaskState!, 2 server_name ServerName!
  LoadBalancerState: 1 balancer_on bool
  RegionNormalizerState: 1 normalizer_on bool
  SnapshotCleanupState: 1 snapshot_cleanup_enabled bool!
  SwitchState: 1 enabled bool
  ReplicationState: 1 state PeerState!
  ReplicationPeer: 1 clusterkey text, 2 replicationEndpointImpl text, 3 data BytesPair*, 4 configuration Pair*, 5 table_cfs TableFamilies*, 6 namespaces bytes*, 7 bandwidth int, 8 replicate_all bool, 9 exclude_table_cfs TableFamilies*, 10 exclude_namespaces bytes*, 11 serial bool
  Action = READ WRITE EXEC CREATE ADMIN
  Scope = - Global Namespace Table
  GlobalPermission: 1 action Action*
  NamespacePermission: 1 namespace_name bytes, 2 action Action*
  TablePermission: 1 table_name TableName, 2 family bytes, 3 qualifier bytes, 4 action Action*
  Permission: 1 type Scope!, 2 global_permission GlobalPermission, 3 namespace_permission NamespacePermission, 4 table_permission TablePermission
  UserPermissions: 1 user bytes!, 2 permissions Permission*
  UsersAndPermissions: 1 user_permissions UserPermissions*
  ReplicationHLogPosition: 1 position int!
  NamespaceDescriptor: 1 name bytes!, 2 configuration Pair*
`);

/** Only the end of the path is matched, because the root's name is configurable. */
const hbase: ProductMessages = {
  byPath: [
    [/\/(master|backup-masters\/[^/]+)$/, message('Master')],
    [/\/meta-region-server[^/]*$/, message('MetaRegionServer')],
    [/\/rs\/[^/]+$/, message('RegionServerInfo')],
    [/\/running$/, message('ClusterUp')],
    [/\/hbaseid$/, message('ClusterId')],
    [/\/(table|table94)\/[^/]+$/, message('Table')],
    [/\/table-lock\/.+$/, message('TableLock')],
    [/\/region-in-transition\/[^/]+$/, message('RegionTransition')],
    [/\/splitWAL\/[^/]+$/, message('SplitLogTask')],
    [/\/acl\/[^/]+$/, message('UsersAndPermissions')],
    [/\/balancer$/, message('LoadBalancerState')],
    [/\/normalizer$/, message('RegionNormalizerState')],
    [/\/snapshot-cleanup$/, message('SnapshotCleanupState')],
    [/\/switch\/[^/]+$/, message('SwitchState')],
    [/\/peer-state$/, message('ReplicationState')],
    [/\/peers\/[^/]+$/, message('ReplicationPeer')],
    [/\/replication\/rs\/.+$/, message('ReplicationHLogPosition')],
    [/\/namespace\/[^/]+$/, message('NamespaceDescriptor')],
  ],
  // Messages with a single field would match too many values.
  byFields: [
    [message('Master'), () => true],
    [message('MetaRegionServer'), () => true],
    [message('RegionServerInfo'), (found) => found.has('version_info')],
  ],
};

const magic = [0x50, 0x42, 0x55, 0x46];

/** Returns the offset after the optional writer id (0xff, length, name) and `PBUF`, or null for other values. */
function bodyAt(bytes: Uint8Array): number | null {
  let at = 0;
  if (bytes[0] === 0xff && bytes.length > 5)
    at = 5 + new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getUint32(1);
  return startsWith(bytes.subarray(at), magic) ? at + magic.length : null;
}

export function isHbase(bytes: Uint8Array): boolean {
  return bodyAt(bytes) !== null;
}

export function readHbase(bytes: Uint8Array, path: string): Plain {
  const at = bodyAt(bytes);
  if (at === null) throw new ValueFormatError('not an HBase value');
  const body = bytes.subarray(at);
  return attempt(() => readProductMessage(body, path, hbase)) ?? readWire(body);
}

export function writeHbase(value: Plain, before: Uint8Array, path: string): Uint8Array {
  const at = bodyAt(before) ?? 0;
  return joinByteArrays([
    before.subarray(0, at),
    writeProductMessage(value, before.subarray(at), path, hbase),
  ]);
}
