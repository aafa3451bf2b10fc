import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { agedConfig, unusedAddresses, writeAgedFolder } from './folder';

/**
 * `npm run aged -- FOLDER`: writes an aged data folder, and a zoodeck.yaml in it.
 *
 * Its API tokens are in aged.json.
 */

function share(text: string): number {
  if (Number(text) > 0 && Number(text) <= 1) return Number(text);
  throw new InvalidArgumentError('A number above 0 and up to 1 is needed.');
}

const command = new Command('aged')
  .description(
    'Writes the data folder of a console with 50 clusters, with every table at its retention limit.',
  )
  .argument('<folder>', 'a folder that does not exist yet')
  .option('--scale <share>', 'the share of each limit that is filled', share, 1)
  .parse();
const folder = path.resolve(command.args[0]!);
if (existsSync(folder)) command.error(`${folder} exists already.`);
const { scale } = command.opts<{ scale: number }>();
const aged = await writeAgedFolder(folder, {
  now: Date.now(),
  backups: path.join(folder, 'backups'),
  scale,
  clusters: await unusedAddresses(50),
});
writeFileSync(path.join(folder, 'zoodeck.yaml'), agedConfig(aged));
