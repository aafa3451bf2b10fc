import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { Note, NoteInput } from '@/lib/api/timeline';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { retentionNow } from '@/lib/config/retention-clock';
import { currentActor } from '@/lib/services/core/access/actor';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { NoteStore } from './note-store';

/** Operators' notes on the timeline. They do not change the cluster, so a read-only cluster can have notes too. */

export const notesMax = 5_000;

const store = () => new NoteStore(journalDatabase());

function found(note: Note | null, cluster: ClusterSettings): { note: Note } {
  if (note === null) throw new ApiError('UNKNOWN_NOTE', `The cluster ${cluster.id} has no such note.`);
  return { note };
}

const idOf = (text: string | undefined): number => (/^\d{1,15}$/.test(text ?? '') ? Number(text) : -1);

export function addNote(cluster: ClusterSettings, input: NoteInput): { note: Note } {
  const notes = store();
  notes.purge(retentionNow());
  if (notes.count(cluster.id) >= notesMax)
    throw new ApiError('TOO_MANY', `The cluster ${cluster.id} has ${notesMax} notes, which is the limit.`);
  return { note: notes.add(cluster.id, input, currentActor()) };
}

export function changeNote(cluster: ClusterSettings, id: string, input: NoteInput) {
  return found(store().change(cluster.id, idOf(id), input, clock.now()), cluster);
}

export function removeNote(cluster: ClusterSettings, id: string) {
  return found(store().mark(cluster.id, idOf(id), clock.now()), cluster);
}

export function restoreNote(cluster: ClusterSettings, id: string) {
  return found(store().mark(cluster.id, idOf(id), null), cluster);
}
