import { builtinEnvironments, type Environment } from 'vitest/runtime';

/** Vitest's jsdom, with modules resolved as for Node, so that the console's services run beside the components. */
const environment: Environment = { ...builtinEnvironments.jsdom, name: 'dom', viteEnvironment: 'ssr' };

export default environment;
