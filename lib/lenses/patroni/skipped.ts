import { say, type SkippedCheck } from '../lens';
import { everySubject } from '../skipped-checks';
import {
  hasAllMembers,
  hasData,
  hasLeader,
  isPrimary,
  isRunning,
  leaderOf,
  memberSubject,
  type Cluster,
  type Member,
} from './cluster';

/** The checks that need a running leader, or any member at all. */

const noMember = say('no member is running', '没有正在运行的实例');
const noData = say('no member has data', '所有实例都没有数据');
const noLeader = say('the cluster has no running leader', '集群没有正在运行的 Leader');

function kindsNeedingLeader(cluster: Cluster, member: Member): string[] {
  const { name, timeline, isDetached } = member;
  const leader = leaderOf(cluster);
  if (member === leader) return [];
  if (isPrimary(member)) return hasLeader(cluster) === false ? [`primary ${name}`] : [];
  const isLed = leader !== null && isRunning(leader);
  return [
    ...(timeline !== null && !isLed && (leader?.timeline ?? null) === null ? [`timeline ${name}`] : []),
    ...(isDetached && !isLed ? [`streaming ${name}`] : []),
  ];
}

export function skippedChecks(cluster: Cluster): SkippedCheck[] {
  const { members, sync } = cluster;
  const skipped: SkippedCheck[] = [];
  if (sync?.isOn === true && hasLeader(cluster) === false)
    skipped.push({ subject: 'synchronous standby', why: noLeader });
  // A single member that is gone may have been removed on purpose.
  if (hasAllMembers(cluster) && members.length === 0)
    skipped.push({ subject: everySubject('member'), why: noMember });
  const isBare = !members.some(hasData);
  for (const member of members) {
    const subject = memberSubject(cluster, member.name).name;
    const kinds = kindsNeedingLeader(cluster, member);
    if (kinds.length > 0) skipped.push({ subject, kinds, why: noLeader });
    if (isBare && !isRunning(member)) skipped.push({ subject, kinds: [`state ${member.name}`], why: noData });
  }
  return skipped;
}
