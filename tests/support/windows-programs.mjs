// Node and PowerShell for Windows, which the tests run under Wine. They are fetched once for all runs on this machine.
import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from './releases.mjs';

const folder = path.join(cacheFolder, 'windows');
const license = path.join(folder, 'LICENSE');

export const windowsNode = path.join(folder, 'node.exe');
export const windowsPowerShell = path.join(folder, 'powershell/pwsh.exe');

export const hasWindowsPrograms = () => existsSync(license);

export async function fetchWindowsPrograms() {
  const options = ['-y', '-p', folder, '-c', 'conda-forge', '--platform', 'win-64'];
  await promisify(execFile)('micromamba', ['create', ...options, 'nodejs=22', 'powershell=7.5']);
  // conda keeps a package's licence in its cache. Node's own zip file has it beside the binary.
  const records = path.join(folder, 'conda-meta');
  const record = readdirSync(records).find((name) => name.startsWith('nodejs-')) ?? 'nodejs.json';
  const { extracted_package_dir: cached } = JSON.parse(readFileSync(path.join(records, record), 'utf8'));
  copyFileSync(path.join(cached, 'info/licenses/LICENSE'), license);
}
