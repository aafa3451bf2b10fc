// The project's own lint rules (.oxlintrc.json).
import { supportedBrowsers } from './lint-browsers.mjs';
import { importDirection } from './lint-layers.mjs';
import { noSpreadLiteral, oneDeclaration } from './lint-packing.mjs';

/** A rule that reports each node that the selector matches. */
function forbid(selector, message) {
  return { create: (context) => ({ [selector]: (node) => context.report({ node, message }) }) };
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
