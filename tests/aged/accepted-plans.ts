/** Query plans that look as if they grew with a large table, and why they do not block the console. */

interface AcceptedPlan {
  /** A part of the statement, with single spaces. */
  readonly sql: string;
  /** A part of the step that is accepted, so that a worse plan fails again. */
  readonly step: string;
  readonly reason: string;
}

const accept = (
  reason: string,
  ...plans: readonly (readonly [sql: string, step: string])[]
): AcceptedPlan[] => plans.map(([sql, step]) => ({ sql, step, reason }));

export const acceptedPlans: readonly AcceptedPlan[] = [
  ...accept(
    'It runs during a restore, before the console starts.',
    ['idToken = NULL WHERE ended IS NULL', 'SCAN logins'],
    ["json_insert(facts, '$.archivedAt'", 'SCAN jobs'],
    ['SELECT hash, ended FROM logins', 'SCAN logins'],
    ['FROM audit WHERE seq > ⟦seq⟧', '(rowid>?)'],
  ),
  ...accept(
    'The caller passes a range with a limited number of rows.',
    ['FROM audit WHERE +at BETWEEN ? AND ? AND seq <= ?', '(rowid<?)'],
    ['FROM audit WHERE seq < ? AND +at < ?', '(rowid<?)'],
    ['DELETE FROM audit WHERE seq <= ?', '(rowid<?)'],
    ['DELETE FROM auditZnodes WHERE seq <= ?', '(seq<?)'],
    ['DELETE FROM auditZnodes WHERE position <= ?', '(rowid<?)'],
    ['FROM audit WHERE seq > ? AND seq <= ?', '(rowid>? AND rowid<?)'],
    ['AND seq > ? AND seq <= ?', 'jobItems_1 (job=? AND seq>? AND seq<?)'],
    ['DELETE FROM jobItems WHERE job = ? AND seq <= ?', '(job=? AND seq<?)'],
    ['DELETE FROM changes WHERE head = 1 AND id <= ?', '(head=? AND id<?)'],
  ),
  ...accept('The caller counts only a job of at most 2,000 items.', [
    'count(*) AS znodes FROM changes WHERE job = ?',
    '(job=?)',
  ]),
  ...accept(
    'It covers a few minutes of samples.',
    ['DELETE FROM samples WHERE period <= min(', '(period<?)'],
    ['WHERE period >= ? AND period < ?', '(period>? AND period<?)'],
    ['WHERE period <= ? AND at < ?', '(period<?)'],
    ['WHERE period >= ? AND at > ?', '(period>?)'],
  ),
  ...accept(
    'The index has only the few rows that are wanted.',
    ['INDEXED BY changesUnsettled', '(job=?)'],
    ['INDEXED BY jobSteps', '(job=? AND seq>?)'],
    ['INDEXED BY largeJobs', 'largeJobs'],
    ['DELETE FROM notes WHERE removed < ?', 'notesRemoved'],
  ),
  ...accept(
    'It copies only the small tables, when a database on a full disk is opened.',
    ['DELETE FROM main.⟦name⟧', 'SCAN'],
    ['SELECT * FROM stored.⟦name⟧', 'SCAN'],
  ),
  ...accept(
    'It blocks, but only when an ensemble gets another id or two records of it are merged, which must be atomic.',
    ['⟦table⟧ SET cluster = ? WHERE cluster = ?', ''],
    ['DELETE FROM ⟦table⟧ WHERE cluster = ?', ''],
    ['SET ⟦references[table]⟧ = replace(', ''],
    ['UPDATE jobItems SET cluster = ? WHERE cluster = ?', ''],
    ['UPDATE changes SET cluster = ? WHERE cluster = ?', '(cluster=?)'],
    ['UPDATE OR REPLACE ', '(cluster=?)'],
  ),
  ...accept(
    'It visits any table along its primary key, in ranges of at most 2,000 rows (health/storage/cluster-rows.ts).',
    ['SELECT ⟦key⟧ FROM ⟦name⟧ WHERE', ''],
    ['FROM ⟦name⟧ NOT INDEXED WHERE', ''],
    ['(SELECT cluster FROM ', 'it was not followed'],
  ),
  ...accept(
    'It runs only beyond the disk budget, on about 2,000 samples or on the kept jobs.',
    ['DELETE FROM samples WHERE period <= ?', '(period<?)'],
    ['DELETE FROM minutes WHERE period <= ?', '(period<?)'],
    ['SELECT id, state, at, head FROM jobs', 'SCAN jobs'],
  ),
  ...accept('A job has one summary row.', ['WHERE c.job = ? AND c.head = 1', '(head=? AND job=?)']),
  ...accept(
    'It runs once, at the start, and reads only an index.',
    ['coalesce(sum(bytes), 0) AS bytes FROM changes WHERE head = ?', 'COVERING INDEX'],
    ["WHERE state = 'running'", 'SCAN jobs USING COVERING INDEX'],
    ["WHERE state = 'planning'", 'SCAN jobs USING COVERING INDEX'],
  ),
  ...accept(
    'The offset is limited, and the skipped rows are read from the index.',
    ['FROM seenClients WHERE cluster = ? AND (at, session) <', 'COVERING INDEX'],
    ['ORDER BY at DESC LIMIT ? OFFSET ?', 'changesByTime (cluster=? AND at>? AND at<?)'],
  ),
  ...accept('Only the command line verifies the audit log.', [
    'SELECT * FROM audit ORDER BY seq',
    'SCAN audit',
  ]),
  ...accept(
    'There is one row for each browser that logged in within 90 days.',
    ['DELETE FROM logins WHERE seen < ?', 'SCAN logins'],
    ['idToken = NULL WHERE ended IS NULL', 'SCAN logins'],
    ['FROM logins WHERE way = ? GROUP BY name', 'SCAN logins USING INDEX'],
  ),
  ...accept(
    'A cluster keeps 500 short rows.',
    ['DELETE FROM terms WHERE seen < ?', 'SCAN terms'],
    ['FROM terms GROUP BY cluster', 'SCAN terms'],
  ),
  ...accept('A schedule keeps 1,500 runs.', [
    'FROM backupRuns WHERE cluster = ? AND fault IS NOT NULL',
    '(cluster=?)',
  ]),
  ...accept('It reads short rows from an index.', [
    'FROM sessionClients WHERE cluster = ? AND address = ?',
    'COVERING INDEX',
  ]),
  ...accept(
    'It stays within one file of the history, which has at most a day, and a row for up to 1,000 changes.',
    ['FROM chapters WHERE part = ? AND first < ?', '(part=? AND first<?)'],
    ['FROM blocks WHERE last > ? OR toMs > ?', 'SEARCH blocks'],
    ['DELETE FROM periods WHERE fromMs > ?1', 'SCAN periods'],
    ['DELETE FROM chapters WHERE last > ?', 'SCAN chapters'],
    ['DELETE FROM blocks WHERE first > ?', 'SEARCH blocks'],
    ['FROM blocks WHERE first < ? AND first >= max(', 'blocks'],
    ['coalesce(sum(count), 0) AS count FROM blocks', 'blocks'],
  ),
  ...accept('It reads from the end to the last packed block.', [
    'FROM blocks WHERE open = 0 ORDER BY first DESC',
    'blocks',
  ]),
  ...accept('The kinds that are read without a key are rare.', ['FROM periods WHERE kind = ?', '(kind=?)']),
  ...accept(
    'It grows with the watched subtrees, not with time, and runs once for each walk.',
    ['SELECT count(*) AS count FROM znodes', 'COVERING INDEX'],
    ['FROM znodes WHERE walk < ?', 'SCAN znodes'],
  ),
  ...accept(
    'Watches keep at most 100,000 znodes. It runs when they start, and when the settings are reloaded.',
    ['FROM znodes WHERE length(data) > 0', 'SCAN znodes'],
  ),
  ...accept('It deletes as many rows as were just added.', [
    'DELETE FROM sentWrites WHERE rowid <=',
    '(rowid<?)',
  ]),
];
