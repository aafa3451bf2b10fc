import { ConfigError } from '@/server/config/errors';
import { parseConfig, type ParsedConfig } from '@/server/config/parse';
import { parseProperties } from '@/lib/base/properties';

export const least = 'dataDir=/data\nclientPort=2181\n';

export function parse(text: string, properties: Record<string, string> = {}): ParsedConfig {
  return parseConfig({
    name: 'zoo.cfg',
    file: 'zoo.cfg',
    settings: parseProperties(text),
    properties: new Map(Object.entries(properties)),
  });
}

export function faultsOf(text: string, properties: Record<string, string> = {}): readonly string[] {
  try {
    parse(text, properties);
  } catch (error) {
    if (error instanceof ConfigError) return error.faults;
    throw error;
  }
  return [];
}
