import { openProcessLog } from '@/server/runtime/process-log';

// Logs numbered lines, and ends in the same event: `process-log-main exit|fatal|uncaught|rejected COUNT`.

const [how, count] = process.argv.slice(2);
const output = openProcessLog(() => 'Uncaught.');
for (let number = 0; number < Number(count); number += 1) output.log.info(`Line ${number}`);
process.send?.('logged');
if (how === 'exit') process.exit(0);
if (how === 'fatal') output.exit(3, 'The reason.');
if (how === 'rejected') await Promise.reject(new Error('The reason.'));
throw new Error('The reason.');
