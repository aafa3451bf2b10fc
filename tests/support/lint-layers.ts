// Shows a wrong import direction in the editor, using the same table that tests/rules/imports.test.ts enforces in CI.
// It is a custom rule because imports here are either an alias or a relative path, so no resolver is needed.
import path from 'node:path';
import { targetOf } from './browser-code.ts';
import { layerOf, layers, mayImport } from './layers.ts';
import type { NodeOf, Rule } from './lint-types.ts';

/** Describes what a layer may import. */
function allowedOf(layer: string): string {
  const rule = layers[layer] ?? [];
  if (Array.isArray(rule)) return rule.join(', ') || 'nothing';
  return `${rule.may.join(', ')}, and the earlier groups of its order`;
}

export const importDirection: Rule = {
  meta: { type: 'problem', schema: [], messages: { wrong: '{{layer}} may import only: {{allowed}}.' } },
  create(context) {
    const file = path.relative(context.cwd, context.filename).split(path.sep).join('/');
    const layer = layerOf(file);
    if (layer === null) return {};
    const check = (
      node: NodeOf<
        'ImportDeclaration' | 'ExportNamedDeclaration' | 'ExportAllDeclaration' | 'ImportExpression'
      >,
    ): void => {
      if (node.source?.type !== 'Literal' || typeof node.source.value !== 'string') return;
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
