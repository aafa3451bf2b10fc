import 'server-only';
import { parseStored } from '@/lib/base/stored-json';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import type { Plan } from './plan';
import { storedPlan } from './stored-plan';

export const plansKept = 20;

export function putPlan(cluster: string, plan: Plan): void {
  const db = journalDatabase();
  db.prepare(
    'INSERT INTO restarts (cluster, id, plan) VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET plan = excluded.plan',
  ).run(cluster, plan.id, JSON.stringify(plan));
  db.prepare(
    'DELETE FROM restarts WHERE seq IN (SELECT seq FROM restarts WHERE cluster = ? ORDER BY seq DESC LIMIT -1 OFFSET ?)',
  ).run(cluster, plansKept);
}

/** The newest first. */
export function storedPlans(cluster: string): Plan[] {
  const rows = journalDatabase()
    .prepare('SELECT plan FROM restarts WHERE cluster = ? ORDER BY seq DESC')
    .all(cluster);
  return (rows as { plan: string }[]).map(({ plan }) => parseStored(storedPlan, plan, 'rolling restart'));
}
