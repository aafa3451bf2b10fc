// The changelog has a section `## Unreleased`, and then one `## VERSION - DATE` for each release.

function sectionsOf(changelog: string): { title: string; body: string }[] {
  return changelog
    .split(/^## /m)
    .slice(1)
    .map((section) => {
      const [title = '', ...lines] = section.split('\n');
      return { title: title.trim(), body: lines.join('\n').trim() };
    });
}

export function unreleasedChanges(changelog: string): string {
  const [first] = sectionsOf(changelog);
  if (first?.title !== 'Unreleased')
    throw new Error('CHANGELOG.md must begin with the section "Unreleased".');
  return first.body;
}

/** Returns the rows of the unreleased upgrade table, without its heading. */
export function upgradeRows(changelog: string): string[] {
  const parts = unreleasedChanges(changelog).split(/^### /m);
  const upgrade = parts.find((part) => part.startsWith('Upgrade from ')) ?? '';
  return (upgrade.match(/^\|.*/gm) ?? []).slice(2);
}

/** Gives the unreleased changes a version and a date, below a new, empty section. */
export function withRelease(changelog: string, version: string, date: string): string {
  if (unreleasedChanges(changelog) === '')
    throw new Error(
      `The section "Unreleased" of CHANGELOG.md is empty. List the changes of ${version} there.`,
    );
  return changelog.replace(/^## Unreleased$/m, `## Unreleased\n\n## ${version} - ${date}`);
}

export function releaseNotes(changelog: string, version: string): string {
  const section = sectionsOf(changelog).find(({ title }) => title.startsWith(`${version} - `));
  if (section === undefined) throw new Error(`CHANGELOG.md has no section "${version} - DATE".`);
  return `${section.body}\n`;
}
