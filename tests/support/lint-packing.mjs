// Lint rules against code that is packed to save lines.

/** Looks through `as` and `satisfies`. */
const withoutCast = (node) =>
  ['TSAsExpression', 'TSSatisfiesExpression'].includes(node?.type) ? withoutCast(node.expression) : node;

/** Whether `[a, b] = [x, y]` only pairs names with values. With a spread, it selects from a list instead. */
function isPairing(target, value) {
  const list = withoutCast(value);
  return (
    target.type === 'ArrayPattern' &&
    list?.type === 'ArrayExpression' &&
    !list.elements.some((element) => element?.type === 'SpreadElement')
  );
}

/** Whether a later value reads an earlier target, so that separate statements would need a temporary variable. */
function isSwap({ left, right }, sourceCode) {
  const tokensOf = (node) =>
    ` ${sourceCode
      .getTokens(node)
      .map(({ value }) => value)
      .join(' ')} `;
  const values = withoutCast(right).elements.map(tokensOf);
  return left.elements.some(
    (target, index) =>
      target !== null && values.slice(index + 1).some((value) => value.includes(tokensOf(target))),
  );
}

export const oneDeclaration = {
  create(context) {
    const report = (node) => context.report({ node, message: 'Give each variable a statement of its own.' });
    return {
      VariableDeclaration(node) {
        const isList = node.declarations.length > 1 && node.parent.type !== 'ForStatement';
        if (isList || node.declarations.some(({ id, init }) => isPairing(id, init))) report(node);
      },
      AssignmentExpression(node) {
        if (isPairing(node.left, node.right) && !isSwap(node, context.sourceCode)) report(node);
      },
    };
  },
};

export const noSpreadLiteral = {
  create: (context) => ({
    SpreadElement(node) {
      if (['ObjectExpression', 'ArrayExpression'].includes(withoutCast(node.argument).type))
        context.report({ node, message: 'Write these items into the enclosing object or list.' });
    },
  }),
};
