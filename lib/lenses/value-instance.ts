import { discoveredInstanceOf, looksLikeInstances } from './curator/discovery';
import type { RegisteredInstance } from './instance';
import { brokerInstanceOf } from './kafka/broker';
import { fieldsOf, jsonOf } from './values';

/** Recognises an instance that is described by its znode's value. `path` includes the chroot. */
export function instanceOfValue(path: string, text: string): RegisteredInstance | null {
  const fields = text.trimStart().startsWith('{') ? fieldsOf(jsonOf(text)) : null;
  return fields && (discoveredInstanceOf(path, fields) ?? brokerInstanceOf(path, fields));
}

/** Whether the name is of a form that these systems choose by default. */
export const isInstanceName = (name: string): boolean => /^\d+$/.test(name) || looksLikeInstances([name]);
