// Lint rules against code that is packed to save lines.
import type { Context, Node, Rule } from './lint-types.ts';

/** Looks through `as` and `satisfies`. */
const withoutCast = (node: Node): Node =>
  node.type === 'TSAsExpression' || node.type === 'TSSatisfiesExpression'
    ? withoutCast(node.expression)
    : node;

/** Whether `[a, b] = [x, y]` only pairs names with values. With a spread, it selects from a list instead. */
function isPairing(target: Node, value: Node | null): boolean {
  const list = value && withoutCast(value);
  return (
    target.type === 'ArrayPattern' &&
    list?.type === 'ArrayExpression' &&
    !list.elements.some((element) => element?.type === 'SpreadElement')
  );
}

/** Whether a later value reads an earlier target, so that separate statements would need a temporary variable. */
function isSwap(left: Node, right: Node, { sourceCode }: Context): boolean {
  const list = withoutCast(right);
  if (left.type !== 'ArrayPattern' || list.type !== 'ArrayExpression') return false;
  const tokensOf = (node: Node): string =>
    ` ${sourceCode
      .getTokens(node)
      .map(({ value }) => value)
      .join(' ')} `;
  const values = list.elements.map((value) => (value === null ? '' : tokensOf(value)));
  return left.elements.some(
    (target, index) =>
      target !== null && values.slice(index + 1).some((value) => value.includes(tokensOf(target))),
  );
}

export const oneDeclaration: Rule = {
  create(context) {
    const report = (node: Node): void =>
      context.report({ node, message: 'Give each variable a statement of its own.' });
    return {
      VariableDeclaration(node) {
        const isList = node.declarations.length > 1 && node.parent.type !== 'ForStatement';
        if (isList || node.declarations.some(({ id, init }) => isPairing(id, init))) report(node);
      },
      AssignmentExpression(node) {
        if (isPairing(node.left, node.right) && !isSwap(node.left, node.right, context)) report(node);
      },
    };
  },
};

export const noSpreadLiteral: Rule = {
  create: (context) => ({
    SpreadElement(node) {
      if (['ObjectExpression', 'ArrayExpression'].includes(withoutCast(node.argument).type))
        context.report({ node, message: 'Write these items into the enclosing object or list.' });
    },
  }),
};
