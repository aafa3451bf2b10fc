import { pagePaths } from '@/lib/queries/paths';
import { awaitReading } from '../../stage/reading';
import { startProductionStage, type ProductionStage } from '../../stage/stage';
import { addLogin, stageCluster, startStageConsole, type StageConsole } from '../../stage/stage-console';
import { ConsoleApi } from '../../support/console-api';
import { pageNames, pageUrl } from '../pages';
import type { Camera } from './camera';

const readingMs = 180_000;
const systems = { dubbo: '/dubbo', springcloud: '/services', kafka: '/kafka' };

async function shootPages(camera: Camera, { model }: ProductionStage, shown: StageConsole): Promise<void> {
  const { url } = shown.running;
  const cookies = { operator: await shown.logIn('operator'), team: await shown.logIn('team') };
  const wrong = await awaitReading(new ConsoleApi(url).withCookie(cookies.operator), model, readingMs);
  if (wrong.length > 0) console.error(`The console has not read everything: ${wrong.join('; ')}`);
  const providers = `/dubbo/${model.applications[0]!.provides[0]!.name}/providers`;
  const addresses = [
    ...pageNames.map((name) => [name, pageUrl('', stageCluster, name, providers)]),
    ...Object.entries(systems).map(([system, root]) => [
      system,
      pagePaths.systems(stageCluster, { system, root }),
    ]),
  ];
  for (const [user, cookie] of Object.entries(cookies))
    for (const [name, address] of addresses)
      await camera.shoot({
        name: `${user}-${name}`,
        url: `${url}${address}`,
        before: (page) => addLogin(page, url, cookie),
      });
}

/** Every page of the production stage, as the operator and as the team see it. */
export async function shootProduction(camera: Camera, scale: number): Promise<void> {
  const stage = await startProductionStage({ scale });
  try {
    const shown = await startStageConsole(stage.members, { env: { ZOODECK_SAMPLE_SECONDS: '5' } });
    await shootPages(camera, stage, shown).finally(() => shown.running.stop());
  } finally {
    await stage.stop();
  }
}
