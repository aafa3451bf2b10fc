// Node and PowerShell for Windows, which the tests run under Wine. They are fetched once for all runs on this machine.
import { execFile } from 'node:child_process';
import { copyFileSync, existsSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { imageNode, nodeOfVersion } from './node-versions.ts';
import { cacheFolder } from './releases.ts';

const folder = path.join(cacheFolder, `windows-${imageNode}`);
const license = path.join(folder, 'LICENSE');

export const windowsNode = path.join(folder, 'node.exe');
export const windowsPowerShell = path.join(folder, 'powershell/pwsh.exe');

export const hasWindowsPrograms = () => existsSync(license);

export async function fetchWindowsPrograms() {
  const options = ['-y', '-p', folder, '-c', 'conda-forge', '--platform', 'win-64'];
  await promisify(execFile)('micromamba', ['create', ...options, 'powershell=7.5']);
  copyFileSync(path.join(await nodeOfVersion(imageNode, 'win-x64'), 'node.exe'), windowsNode);
  // Only the package for Linux has the licence. Node's own zip file has it beside the binary.
  copyFileSync(path.join(await nodeOfVersion(imageNode), '../LICENSE'), license);
}
