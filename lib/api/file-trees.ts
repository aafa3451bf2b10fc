/** The file in a folder that holds the value of the folder's own znode. */
export const ownValueName = '.znode';

const junkNames =
  /^(\.DS_Store|\._.*|__MACOSX|Thumbs\.db|ehthumbs\.db|desktop\.ini|\.git|\.svn|\.hg|\.idea|\.Spotlight-V100|\.Trashes|\.fseventsd|~\$.*|.*~|\..*\.sw[a-p])$/i;

/** Whether the file is metadata of the operating system, an editor or version control. */
export function isJunk(name: string): boolean {
  return name.split('/').some((part) => junkNames.test(part));
}

/** Returns the top-level folder that contains all entries, or null. Folder entries end with a slash. */
export function topFolderOf(names: Iterable<string>): string | null {
  let top: string | null = null;
  for (const name of names) {
    const end = name.indexOf('/');
    if (end <= 0) return null;
    top ??= name.slice(0, end);
    if (top !== name.slice(0, end)) return null;
  }
  return top;
}
