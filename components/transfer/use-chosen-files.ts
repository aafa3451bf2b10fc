import { useEffect, useRef, useState } from 'react';
import { reportFailedLoad } from '@/lib/base/failed-loads';
import { fileSelectionOf, zipChosenFiles, type FileSelection, type ChosenFile } from './chosen-files';

interface ImportOptions {
  /** Whether the single top-level folder also becomes a znode. */
  readonly keepTop: boolean;
  /** Whether the file is stored as one value, without parsing it. */
  readonly asItIs: boolean;
}

export interface FileToSend extends ImportOptions {
  readonly file: File;
}

interface Choice {
  treatment: ImportOptions;
  /** Null until it is read and zipped. */
  file: File | null;
}

const defaults: ImportOptions = { keepTop: false, asItIs: false };

/** A single file is sent unchanged. Several files or a folder are zipped. */
async function fileOf({ files, top }: FileSelection): Promise<File | null> {
  const [first] = files;
  if (first === undefined) return null;
  const isOne = files.length === 1 && first.file !== null && !first.name.includes('/');
  return isOne ? first.file : zipChosenFiles(files, top ?? first.name);
}

/** Holds the selected files and their options. Calls `onChoose` on each change, with null if nothing can be sent. */
export function useChosenFiles(onChoose: (chosen: FileToSend | null) => void) {
  const [chosen, setChosen] = useState<FileSelection | null>(null);
  const [treatment, setTreatment] = useState(defaults);
  const [failed, setFailed] = useState(false);

  // Reading and zipping are slow. Only the latest selection is sent, with its latest options, and none after unmount.
  // This is not state, because a switch can be clicked after the file is ready and before the next render.
  const last = useRef<Choice | null>(null);
  useEffect(
    () => () => {
      last.current = null;
    },
    [],
  );

  const choose = async (reading: ChosenFile[] | Promise<ChosenFile[]>): Promise<void> => {
    const own: Choice = { treatment: defaults, file: null };
    last.current = own;
    setFailed(false);
    onChoose(null);
    try {
      const next = await fileSelectionOf(await reading);
      if (last.current !== own) return;
      setChosen(next);
      own.treatment = defaults;
      setTreatment(defaults);
      const sent = next && (await fileOf(next));
      if (last.current !== own || sent === null) return;
      own.file = sent;
      onChoose({ file: sent, ...own.treatment });
    } catch (error) {
      if (last.current !== own) return;
      const retry = (): void => void (last.current === own && choose(reading));
      if (!reportFailedLoad(error, retry)) setFailed(true);
    }
  };
  const treat = (more: Partial<ImportOptions>): void => {
    const own = last.current;
    if (own === null) return;
    own.treatment = { ...own.treatment, ...more };
    setTreatment(own.treatment);
    if (own.file !== null) onChoose({ file: own.file, ...own.treatment });
  };
  return { chosen, failed, choose, treat, ...treatment };
}
