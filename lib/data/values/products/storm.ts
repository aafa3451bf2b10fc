import type { Plain } from '../plain';
import { ValueFormatError, attempt } from '../decoded-value';
import { readThrift } from '../thrift/read';
import { defineStructs, type Struct } from '../thrift/types';
import { writeThrift } from '../thrift/write';

/** Apache Storm stores Thrift structs, optionally compressed. The definitions come from its sources. */

const structs = defineStructs(`
  ActionKind = JPROFILE_STOP JPROFILE_START JPROFILE_DUMP JMAP_DUMP JSTACK_DUMP JVM_RESTART
  LevelAction = - UNCHANGED UPDATE REMOVE
  Status = - ACTIVE INACTIVE REBALANCING KILLED
  SupervisorInfo: 1 time_secs i64!, 2 hostname string!, 3 assignment_id string, 4 used_ports list<i64>, 5 meta list<i64>, 6 scheduler_meta map<string,string>, 7 uptime_secs i64, 8 version string, 9 resources_map map<string,double>, 10 server_port i32
  KillOptions: 1 wait_secs i32
  RebalanceOptions: 1 wait_secs i32, 2 num_workers i32, 3 num_executors map<string,i32>, 4 topology_resources_overrides map<string,map<string,double>>, 5 topology_conf_overrides string, 6 principal string
  ActionOptions: 1 kill_options KillOptions, 2 rebalance_options RebalanceOptions
  DebugOptions: 1 enable bool, 2 samplingpct double
  StormBase: 1 name string!, 2 status Status!, 3 num_workers i32!, 4 component_executors map<string,i32>, 5 launch_time_secs i32, 6 owner string, 7 topology_action_options ActionOptions, 8 prev_status Status, 9 component_debug map<string,DebugOptions>, 10 principal string, 11 topology_version string
  NodeInfo: 1 node string!, 2 port set<i64>!
  WorkerResources: 1 mem_on_heap double, 2 mem_off_heap double, 3 cpu double, 4 shared_mem_on_heap double, 5 shared_mem_off_heap double, 6 resources map<string,double>, 7 shared_resources map<string,double>
  Assignment: 1 master_code_dir string!, 2 node_host map<string,string>, 3 executor_node_port map<list<i64>,NodeInfo>, 4 executor_start_time_secs map<list<i64>,i64>, 5 worker_resources map<NodeInfo,WorkerResources>, 6 total_shared_off_heap map<string,double>, 7 owner string
  NimbusSummary: 1 host string!, 2 port i32!, 3 uptime_secs i32!, 4 isLeader bool!, 5 version string!, 6 tlsPort i32
  ErrorInfo: 1 error string!, 2 error_time_secs i32!, 3 host string, 4 port i32
  Credentials: 1 creds map<string,string>!, 2 topoOwner string
  LogLevel: 1 action LevelAction!, 2 target_log_level string, 3 reset_log_level_timeout_secs i32, 4 reset_log_level_timeout_epoch i64, 5 reset_log_level string
  LogConfig: 2 named_logger_level map<string,LogLevel>
  ProfileRequest: 1 nodeInfo NodeInfo!, 2 action ActionKind!, 3 time_stamp i64
  PrivateWorkerKey: 1 key string!, 2 userName string!, 3 expirationTimeMillis i64!
  StreamId: 1 componentId string!, 2 streamId string!
  BoltStats: 1 acked map<string,map<StreamId,i64>>!, 2 failed map<string,map<StreamId,i64>>!, 3 process_ms_avg map<string,map<StreamId,double>>!, 4 executed map<string,map<StreamId,i64>>!, 5 execute_ms_avg map<string,map<StreamId,double>>!
  SpoutStats: 1 acked map<string,map<string,i64>>!, 2 failed map<string,map<string,i64>>!, 3 complete_ms_avg map<string,map<string,double>>!
  SpecificStats: 1 bolt BoltStats, 2 spout SpoutStats
  ExecutorStats: 1 emitted map<string,map<string,i64>>!, 2 transferred map<string,map<string,i64>>!, 3 specific SpecificStats!, 4 rate double!
  ExecutorInfo: 1 task_start i32!, 2 task_end i32!
  ClusterWorkerHeartbeat: 1 storm_id string!, 2 executor_stats map<ExecutorInfo,ExecutorStats>!, 3 time_secs i64!, 4 uptime_secs i32!
`);

const byPath: readonly (readonly [path: RegExp, struct: string])[] = [
  [/\/supervisors\/[^/]+$/, 'SupervisorInfo'],
  [/\/storms\/[^/]+$/, 'StormBase'],
  [/\/assignments\/[^/]+$/, 'Assignment'],
  [/\/workerbeats\/[^/]+\/[^/]+$/, 'ClusterWorkerHeartbeat'],
  [/\/nimbuses\/[^/]+$/, 'NimbusSummary'],
  [/\/errors\/[^/]+\/.+$/, 'ErrorInfo'],
  [/\/credentials\/[^/]+$/, 'Credentials'],
  [/\/logconfigs\/[^/]+$/, 'LogConfig'],
  [/\/profilerconfigs\/[^/]+\/[^/]+$/, 'ProfileRequest'],
  [/\/secretkeys\/.+$/, 'PrivateWorkerKey'],
];

/** Only these structs have enough fields to be recognized at any path. */
const distinctiveStructs = [
  'SupervisorInfo',
  'StormBase',
  'Assignment',
  'NimbusSummary',
  'ClusterWorkerHeartbeat',
];

function readAs(bytes: Uint8Array, path: string): { readonly struct: Struct; readonly value: Plain } {
  const named = byPath.find(([end]) => end.test(path))?.[1];
  const byName = named === undefined ? null : tryRead(bytes, named, false);
  if (byName !== null) return byName;
  for (const name of distinctiveStructs) {
    const found = tryRead(bytes, name, true);
    if (found !== null && found.value.size > 3) return found;
  }
  throw new ValueFormatError('not a Storm value');
}

function tryRead(bytes: Uint8Array, name: string, strict: boolean) {
  const struct = structs.get(name)!;
  return attempt(() => ({ struct, value: readThrift(bytes, struct, strict) }));
}

export function readStorm(bytes: Uint8Array, path: string): Plain {
  return readAs(bytes, path).value;
}

/** Encodes the value with the struct type of `before`. */
export function writeStorm(value: Plain, before: Uint8Array, path: string): Uint8Array {
  return writeThrift(value, readAs(before, path).struct);
}
