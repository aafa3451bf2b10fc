import { apacheVersion } from '../support/member';
import { stagingUser } from './clients';
import { lockPath } from './lock-job';
import { stagingRoot } from './model';
import type { ProductionStage } from './stage';
import { maskedPaths, stageCluster, stageUsers, teamPaths } from './stage-console';

export interface ConsoleState {
  readonly url: string;
  readonly connect: string;
  readonly dataDir: string;
  readonly pid: number;
  readonly isUnrestricted: boolean;
}

const figure = (count: number): string => count.toLocaleString('en');
const listed = (names: readonly string[]): string => names.join(', ') || 'none';

async function memberLines({ ensemble }: ProductionStage): Promise<string[]> {
  const lines = ensemble.members.map(async (member) => {
    const text = await member.word('srvr').catch(() => '');
    const field = (name: string): string => new RegExp(`^${name}: (.+)$`, 'm').exec(text)?.[1] ?? '';
    if (field('Mode') === '') return `${member.address} does not serve`;
    const znodes = figure(Number(field('Node count')));
    return `${member.address} ${field('Mode')}, pid ${member.pid}, ${field('Connections')} connections, ${znodes} znodes`;
  });
  return Promise.all(lines);
}

/** Describes the running stage: its addresses, users, contents and current problems. */
export async function stateOf(stage: ProductionStage, shown: ConsoleState): Promise<string> {
  const { sizes, applications } = stage.model;
  const { operator, team } = stageUsers;
  const example = (registration: string): string =>
    applications.find((one) => one.registration === registration)!.name;
  const rows: Readonly<Record<string, string | readonly string[]>> = {
    Console: [
      `${shown.url}, cluster ${stageCluster}, connected to ${shown.connect}`,
      `pid ${shown.pid}, data in ${shown.dataDir}`,
    ],
    Operator: `${operator.name} / ${operator.password}`,
    Team: `${team.name} / ${team.password}: ${shown.isUnrestricted ? 'no role' : listed(teamPaths)}`,
    Masks: listed(shown.isUnrestricted ? [] : maskedPaths),
    Staging: `${stagingRoot}, digest ${stagingUser.name}:${stagingUser.password}`,
    Members: [`Apache ${apacheVersion()}, ${sizes.clients} clients`, ...(await memberLines(stage))],
    Balancer: stage.balancer,
    Dubbo: [
      `${figure(sizes.interfaces)} interfaces, ${sizes.applications} applications, ${figure(sizes.urls)} URLs`,
      `such as ${example('all')} (3.3), ${example('interface')} (2.7), ${example('instance')} (only by application)`,
    ],
    'Spring Cloud': `${figure(sizes.springServices)} services, such as ${example('spring')}`,
    Kafka: `${figure(sizes.topics)} topics, ${figure(sizes.partitions)} partitions, such as ${stage.partitions.last}`,
    Lock: lockPath,
    Stopped: listed(stage.applications.stopped),
    'No leader': listed(stage.partitions.withoutLeader),
  };
  return Object.entries(rows)
    .flatMap(([label, lines]) =>
      [lines].flat().map((line, at) => `${(at === 0 ? label : '').padEnd(14)}${line}`),
    )
    .join('\n');
}
