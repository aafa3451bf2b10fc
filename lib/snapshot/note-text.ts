import type { SourceNote } from '@/lib/api/snapshots';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localizeKey } from '@/lib/i18n/localize';

export const noteText = (note: SourceNote): LocalizedText => localizeKey(`snapshot.${note.kind}`, note);
