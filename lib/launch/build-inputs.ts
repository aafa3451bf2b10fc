// Finds the files that Next bundled. Only source maps name them.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export type SourceMap = { sources?: string[]; sections?: { map: SourceMap }[] };

function sourcesOf({ sources = [], sections = [] }: SourceMap): string[] {
  return [...sources, ...sections.flatMap(({ map }) => sourcesOf(map))];
}

/** Browser maps name a source by a URL, and server maps by a path that first climbs to the project's root. */
function projectPath(source: string) {
  return decodeURIComponent(source).replace(/^turbopack:\/\/\/(\[project\]\/)?|^(\.\.\/)+/, '');
}

/** Returns the sources of the chunks in `.next`, relative to `root`. Removes the maps, which nothing else uses. */
export function takeConsoleInputs(root: string): string[] {
  const inputs = new Set<string>();
  for (const folder of ['server', 'static'].map((name) => path.join(root, '.next', name))) {
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      const file = path.join(folder, name);
      if (name.endsWith('.map')) {
        for (const source of sourcesOf(JSON.parse(readFileSync(file, 'utf8')) as SourceMap))
          inputs.add(projectPath(source));
        rmSync(file);
      } else if (folder.endsWith('static') && /\.(js|css)$/.test(name)) {
        // A browser's developer tools would request the map.
        writeFileSync(file, readFileSync(file, 'utf8').replace(/\n+\/[/*]# sourceMappingURL=.*\s*$/, ''));
      }
    }
  }
  return [...inputs].sort();
}
