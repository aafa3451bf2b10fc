/** How much the stage has of everything. */
export interface Sizes {
  /** Sessions of hosts, brokers, the job's workers and the staging host together. */
  readonly clients: number;
  readonly hosts: number;
  readonly brokers: number;
  readonly applications: number;
  readonly interfaces: number;
  /** Dubbo's providers and consumers together. */
  readonly urls: number;
  readonly springServices: number;
  readonly topics: number;
  readonly partitions: number;
}

export const jobWorkers = ['job-1', 'job-2'] as const;
export const stagingHost = 'staging';
/** Below this, too few applications remain to consume each other's interfaces. */
export const scaleMin = 0.02;
/** The instances of an application run on different hosts. */
const hostsMin = 8;

export function sizesAt(scale: number): Sizes {
  if (!(scale >= scaleMin)) throw new RangeError(`The scale must be at least ${scaleMin}, but is ${scale}.`);
  const scaled = (full: number): number => Math.round(full * scale);
  const brokers = Math.max(3, scaled(12));
  const others = brokers + jobWorkers.length + 1;
  const hosts = Math.max(hostsMin, scaled(200) - others);
  return {
    clients: hosts + others,
    hosts,
    brokers,
    applications: scaled(300),
    interfaces: scaled(5_000),
    urls: scaled(30_000),
    springServices: scaled(800),
    topics: scaled(3_000),
    partitions: scaled(20_000),
  };
}
