import { get } from 'node:http';
import { builtBasePath } from '@/lib/launch/built-base-path';

/**
 * Requests a path exactly as written, which fetch would normalize. Throws if the response contains the build's base
 * path.
 */
export function statusAndLocation(
  port: number,
  path: string,
  headers: Record<string, string> = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, headers, agent: false }, (response) => {
      let text = response.rawHeaders.join('\n');
      response.on('data', (chunk) => (text += String(chunk)));
      response.on('end', () => {
        const at = text.indexOf(builtBasePath);
        if (at >= 0) reject(new Error(`${path} answers with ${text.slice(Math.max(0, at - 60), at + 60)}`));
        else resolve(`${response.statusCode} ${response.headers.location ?? ''}`.trim());
      });
    }).on('error', reject);
  });
}

/** Paths below the base path, and their responses for any visitor. `~` is the base path. */
const answers: readonly (readonly [string, string])[] = [
  ['/api/health/?a=//b', '308 ~/api/health?a=//b'],
  ['/api//health', '308 ~/api/health'],
  ['//api/mcp', '308 ~/api/mcp'],
  ['/api/mcp/', '405'],
  ['/api/%2e%2e/login', '308 ~/login'],
  ['/c/local/tree/?path=%2Fa%2F', '308 ~/c/local/tree?path=%2Fa%2F'],
  ['//other.example/', '308 ~/other.example'],
  ['/\\other.example', '308 ~/other.example'],
  ['/settings', '307 ~/settings/clusters'],
  ['/c/local?a=1', '307 ~/c/local/overview?a=1'],
  ['/api', '404'],
  ['/api/clusters/local/none', '404'],
  ['/api/clusters/%zz/node', '400'],
  ['/.well-known/oauth-protected-resource/api/mcp', '404'],
];

export const addressAnswers = (basePath: string) =>
  answers.map(([path, answer]) => [basePath + path, answer.replace('~', basePath)] as const);
