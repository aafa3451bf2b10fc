import { expect, test } from 'vitest';
import { userDataDir } from '@/lib/launch/user-data';

const home = () => '/home/ada';
const homeless = () => {
  throw new Error('uv_os_homedir returned ENOENT');
};

test('an installed Zoodeck uses each platform’s user data folder', () => {
  expect(userDataDir('linux', {}, home)).toBe('/home/ada/.local/share/zoodeck');
  expect(userDataDir('linux', { XDG_DATA_HOME: '/srv/ada' }, home)).toBe('/srv/ada/zoodeck');
  expect(userDataDir('linux', { XDG_DATA_HOME: 'relative' }, home)).toBe('/home/ada/.local/share/zoodeck');
  expect(userDataDir('darwin', {}, home)).toBe('/home/ada/Library/Application Support/Zoodeck');
  expect(userDataDir('win32', { LOCALAPPDATA: 'D:\\Local' }, home)).toBe('D:\\Local\\Zoodeck');
  expect(userDataDir('win32', {}, () => 'C:\\Users\\ada')).toBe('C:\\Users\\ada\\AppData\\Local\\Zoodeck');
});

test('a user without a home folder is asked for a data folder', () => {
  expect(() => userDataDir('linux', {}, homeless)).toThrow('Name a data folder with --data or ZOODECK_DATA.');
  expect(userDataDir('linux', { XDG_DATA_HOME: '/srv' }, homeless)).toBe('/srv/zoodeck');
});
