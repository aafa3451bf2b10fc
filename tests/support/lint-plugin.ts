// The project's own lint rules (.oxlintrc.json).
import { supportedBrowsers } from './lint-browsers.ts';
import { importDirection } from './lint-layers.ts';
import { noSpreadLiteral, oneDeclaration } from './lint-packing.ts';
import type { Node, Rule } from './lint-types.ts';

/** A rule that reports each node that the selector matches. */
function forbid(selector: string, message: string): Rule {
  return { create: (context) => ({ [selector]: (node: Node) => context.report({ node, message }) }) };
}

const rules = {
  'import-direction': importDirection,
  'supported-browsers': supportedBrowsers,
  'no-spread-literal': noSpreadLiteral,
  'one-declaration': oneDeclaration,
  'no-unchecked-json': forbid(
    'CallExpression[callee.object.name="JSON"][callee.property.name="parse"]:not(TSAsExpression[typeAnnotation.type="TSUnknownKeyword"] > *)',
    'Read stored JSON with parseStored (lib/base/stored-json.ts). Cast other JSON to unknown, and check it.',
  ),
  'no-current-date': forbid(
    'NewExpression[callee.name="Date"][arguments.length=0]',
    'Take the time as a parameter.',
  ),
};

export default { meta: { name: 'zoodeck' }, rules };
