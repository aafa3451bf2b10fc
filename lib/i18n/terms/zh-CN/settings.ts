import type { SettingTexts } from '../text';
import { catchingUp, elections, memberLogin, members, observers } from './settings-members';
import { access, audit, tls } from './settings-security';
import { basics, clients, disk, load, newSessions, znodes } from './settings-server';
import { admin, inside, metrics } from './settings-service';

export const settings: SettingTexts = {
  basics,
  members,
  elections,
  observers,
  catchingUp,
  disk,
  znodes,
  clients,
  load,
  newSessions,
  access,
  tls,
  memberLogin,
  admin,
  metrics,
  audit,
  inside,
};
