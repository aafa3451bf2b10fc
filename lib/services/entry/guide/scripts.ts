import 'server-only';
import type { SceneId } from '@/lib/api/scenes';
import { ensembleScripts } from './ensemble-scripts';
import { sampleClientScripts } from './sample-client-scripts';
import type { Script } from './stage';
import { znodeScripts } from './znode-scripts';

export const scripts: { readonly [Id in SceneId]: Script<Id> } = {
  ...ensembleScripts,
  ...znodeScripts,
  ...sampleClientScripts,
};
