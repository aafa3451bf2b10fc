import { isAlias, isMap, isScalar, isSeq, Scalar, type Document } from 'yaml';

/** A check expects a value as it is written, but YAML reads `1.10` as 1.1 and `0755` as 755. This turns such values into text. */
export function keepCheckValuesAsWritten(document: Document): void {
  const resolved = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node);
  const child = (parent: unknown, key: string): unknown =>
    isMap(parent) ? resolved(parent.get(key, true)) : null;
  const items = (node: unknown): unknown[] => (isSeq(node) ? node.items.map(resolved) : []);
  const keep = (parent: unknown, key: string): void => {
    const node = child(parent, key);
    if (!isMap(parent) || !isScalar(node) || !['number', 'boolean'].includes(typeof node.value)) return;
    if (node.source === undefined || node.source === String(node.value)) return;
    // The schema asks for quotes around these.
    if (Math.abs(Number(node.value)) > Number.MAX_SAFE_INTEGER) return;
    // An alias is replaced, because other users of its anchor may need the number.
    if (isAlias(parent.get(key, true))) parent.set(key, new Scalar(node.source));
    else node.value = node.source;
  };
  for (const cluster of items(child(document.contents, 'clusters')))
    for (const check of items(child(cluster, 'checks'))) {
      const expected = child(check, 'expect');
      keep(expected, 'value');
      for (const key of ['is', 'isNot']) keep(child(expected, 'value'), key);
    }
}
