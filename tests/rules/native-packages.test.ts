import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sources } from '../support/sources';

interface Locked {
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
  packages: Readonly<Record<string, Locked>>;
};

/** npm can omit packages from the lock file that the system that writes it does not need (npm/cli#4828). */
test.each(['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win32-x64', 'win32-arm64'])(
  'the lock file has a %s binary for each native package of a checkout',
  (platform) => {
    const [os, cpu] = platform.split('-') as [string, string];
    const native = Object.entries(packages).flatMap(([name, { cpu: own, optionalDependencies = {} }]) => {
      const parts = Object.keys(optionalDependencies)
        .map((part) => packages[`${name}/node_modules/${part}`] ?? packages[`node_modules/${part}`])
        .filter((part) => part === undefined || part.cpu !== undefined);
      const systems = new Set(parts.map((part) => part?.os?.join()));
      // A binary can have parts of its own, and a package can have a helper that only one system needs.
      const isForOneSystem = own !== undefined || (systems.size === 1 && !systems.has(undefined));
      return isForOneSystem || parts.length === 0 ? [] : [{ name, parts }];
    });
    const lacking = native.filter(
      ({ parts }) =>
        !parts.some((part) => part?.os?.includes(os) === true && part.cpu?.includes(cpu) === true),
    );
    expect(native.map(({ name }) => name)).toContain('node_modules/esbuild');
    expect(lacking.map(({ name }) => name)).toEqual([]);
  },
);

test('the console asks for its system with runningPlatform, because the build would decide `process.platform`', () => {
  const asking = sources(/^(app|components|lib(?!\/(launch|command)\/))\/.*\.tsx?$/).filter(({ text }) =>
    /(?<!`|= )process\.(platform|arch)\b|process\.(platform|arch) [!=]==/.test(text),
  );
  expect(asking.map(({ file }) => file)).toEqual([]);
});
