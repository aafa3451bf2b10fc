import { systems, type System } from '@/lib/api/applications/systems';

/** Uses the same message for all systems. The specific text is passed as an argument. */
export const eachSystem = (message: string): Readonly<Record<System, string>> =>
  Object.fromEntries(systems.map((system) => [system, message])) as Record<System, string>;
