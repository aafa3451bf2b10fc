// Shows a wrong import direction in the editor, using the same table that tests/rules/imports.test.ts enforces in CI.
// It is a custom rule because imports here are either an alias or a relative path, so no resolver is needed.
import path from 'node:path';
import { layerOf, layers, mayImport } from './layers.mjs';

/** The imported file relative to the root, or null for a package. */
function targetOf(file, specifier) {
  if (specifier.startsWith('@/')) return specifier.slice(2);
  if (!specifier.startsWith('.')) return null;
  return path.posix.normalize(path.posix.join(path.posix.dirname(file), specifier));
}

/** Describes what a layer may import. */
function allowedOf(layer) {
  const rule = layers[layer];
  if (Array.isArray(rule)) return rule.join(', ') || 'nothing';
  return `${rule.may.join(', ')}, and the earlier groups of its order`;
}

export const importDirection = {
  meta: { type: 'problem', schema: [], messages: { wrong: '{{layer}} may import only: {{allowed}}.' } },
  create(context) {
    const file = path.relative(context.cwd, context.filename).split(path.sep).join('/');
    const layer = layerOf(file);
    if (layer === null) return {};
    const check = (node) => {
      if (typeof node.source?.value !== 'string') return;
      const target = targetOf(file, node.source.value);
      if (target === null || mayImport(file, target)) return;
      context.report({ node, messageId: 'wrong', data: { layer, allowed: allowedOf(layer) } });
    };
    return {
      ImportDeclaration: check,
      ExportNamedDeclaration: check,
      ExportAllDeclaration: check,
      ImportExpression: check,
    };
  },
};
