import { defineMessages } from '../definitions';
import type { ProductMessages } from './product-messages';

/** Hadoop's protobuf values: the active node of HDFS and YARN, and the application state of YARN's ResourceManager. */

const message = defineMessages(`
  AppState = - NEW NEW_SAVING SUBMITTED ACCEPTED RUNNING FINAL_SAVING FINISHING FINISHED FAILED KILLED
  AttemptState = - NEW SUBMITTED SCHEDULED ALLOCATED LAUNCHED FAILED RUNNING FINISHING FINISHED KILLED ALLOCATED_SAVING LAUNCHED_UNMANAGED_SAVING RECOVERED FINAL_SAVING
  FinalStatus = UNDEFINED SUCCEEDED FAILED KILLED ENDED
  ActiveNodeInfo: 1 nameserviceId text!, 2 namenodeId text!, 3 hostname text!, 4 port int!, 5 zkfcPort int!
  ActiveRMInfo: 1 clusterId text!, 2 rmId text!
  ApplicationId: 1 id int, 2 cluster_timestamp int
  AttemptId: 1 application_id ApplicationId, 2 attemptId int
  Resource: 1 memory int, 2 virtual_cores int
  Priority: 1 priority int
  Submission: 1 application_id ApplicationId, 2 application_name text, 3 queue text, 4 priority Priority, 6 cancel_tokens_when_complete bool, 7 unmanaged_am bool, 8 maxAppAttempts int, 9 resource Resource, 10 applicationType text, 11 keep_containers_across_application_attempts bool, 12 applicationTags text*, 13 attempt_failures_validity_interval int, 16 node_label_expression text
  Application: 1 submit_time int!, 2 application_submission_context Submission!, 3 user text!, 4 start_time int, 5 application_state AppState, 6 diagnostics text, 7 finish_time int
  ContainerId: 1 app_id ApplicationId, 2 app_attempt_id AttemptId, 3 id int
  NodeId: 1 host text, 2 port int
  Container: 1 id ContainerId, 2 nodeId NodeId, 3 node_http_address text, 4 resource Resource, 5 priority Priority
  Attempt: 1 attemptId AttemptId!, 2 master_container Container, 3 app_attempt_tokens bytes, 4 app_attempt_state AttemptState, 5 final_tracking_url text, 6 diagnostics text, 7 start_time int, 8 final_application_status FinalStatus, 9 am_container_exit_status int, 10 memory_seconds int, 11 vcore_seconds int, 12 finish_time int, 13 preempted_memory_seconds int, 14 preempted_vcore_seconds int
  Epoch: 1 epoch int!
  Version: 1 major_version int!, 2 minor_version int
`);

const election = /\/Active(StandbyElectorLock|BreadCrumb)$/;

export const hadoop: ProductMessages = {
  byPath: [
    [election, message('ActiveNodeInfo')],
    [election, message('ActiveRMInfo')],
    [/\/ZKRMStateRoot\/.*\/appattempt_[^/]+$/, message('Attempt')],
    [/\/ZKRMStateRoot\/RMAppRoot\/.+$/, message('Application')],
    [/\/ZKRMStateRoot\/EpochNode$/, message('Epoch')],
    [/\/ZKRMStateRoot\/RMVersionNode$/, message('Version')],
  ],
  byFields: [[message('ActiveNodeInfo'), () => true]],
};
