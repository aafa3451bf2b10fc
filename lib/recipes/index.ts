/** `import … from 'zoodeck/recipes'`: locks, elections, queues and other recipes, built on `zoodeck/client`. */

export { Barrier, DoubleBarrier } from './barrier';
export { Cache, type CacheChange, type CachedNode, type CacheOptions } from './cache';
export { Configuration, type Published } from './configuration';
export { Balancer, type Instance, registerInstance } from './discovery';
export { type Candidacy, type Lead, LeaderElection, type StandOptions } from './leader-election';
export { type Held, Lock, type LockMode, type LockNames, type LockOptions, type TryOptions } from './lock';
export { type HeldTogether, LockOfSeveral } from './lock-of-several';
export { Group, type GroupMember, IdTaken, type Joined } from './membership';
export { type ClaimedName, claimName, OrderedIds } from './naming';
export { NumbersUsedUp } from './numbers';
export { type Item, Queue } from './queue';
export { ReentrantLock } from './reentrant-lock';
export { type LeaseOptions, Semaphore } from './semaphore';
export { type Hold, SessionGuard, SessionLost } from './session-guard';
export type { Subscription } from './subscription';
export { waitFor, type WaitOptions, type ZnodeOptions } from './waiting';
