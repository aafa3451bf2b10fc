import * as ts from 'typescript/ast';

/**
 * Computes all texts that an expression in the source can have. It follows constants, parameters to their callers,
 * conditions, loops over lists, `map`, `join` and `push`. A part that it cannot compute appears as `⟦its source⟧`.
 */

type Lazy = () => Value;
type Scope = ReadonlyMap<ts.Node, Lazy>;
type Callable = ts.ArrowFunction | ts.FunctionDeclaration | ts.MethodDeclaration;
type Value =
  | string
  | readonly Lazy[]
  | Map<string, Lazy>
  | { readonly callable: Callable; readonly scope: Scope };
type Declaration =
  | ts.VariableDeclaration
  | ts.ParameterDeclaration
  | ts.BindingElement
  | ts.FunctionDeclaration;

export const unknownPart = /⟦[^⟧]*⟧/g;
const unknown = (node: ts.Node): string => `⟦${node.getText()}⟧`;
const isList = (value: Value): value is readonly Lazy[] => Array.isArray(value);

export function nodesOf<Kind extends ts.Node>(
  root: ts.Node,
  isKind: (node: ts.Node) => node is Kind,
): Kind[] {
  const found: Kind[] = [];
  const visit = (node: ts.Node): void => {
    if (isKind(node)) found.push(node);
    node.forEachChild(visit);
  };
  visit(root);
  return found;
}

export const calledName = ({ expression }: ts.CallExpression): string =>
  (ts.isPropertyAccessExpression(expression) ? expression.name : expression).getText();

function declaredIn(node: ts.Node): readonly Declaration[] {
  const bound = (one: Exclude<Declaration, ts.FunctionDeclaration>): Declaration[] =>
    one.name !== undefined && ts.isBindingPattern(one.name) ? one.name.elements.flatMap(bound) : [one];
  if (ts.isFunctionLikeDeclaration(node)) return node.parameters.flatMap(bound);
  if (ts.isForOfStatement(node) && ts.isVariableDeclarationList(node.initializer))
    return node.initializer.declarations.flatMap(bound);
  if (!ts.isBlock(node) && !ts.isSourceFile(node)) return [];
  return node.statements.flatMap((one) => {
    if (ts.isVariableStatement(one)) return one.declarationList.declarations.flatMap(bound);
    return ts.isFunctionDeclaration(one) ? [one] : [];
  });
}

const isExported = (node: ts.Declaration): boolean =>
  (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Export) !== 0;

export class SourceValues {
  /** The literals that were part of a result. */
  readonly used = new Set<ts.Node>();
  readonly calls: readonly ts.CallExpression[];
  private readonly exported: readonly Declaration[];
  private readonly found = new Map<ts.Node, unknown>();
  /** The alternative that the current run takes at each fork, in the order in which it met them. */
  private forks: { readonly node: ts.Node; taken: number; readonly count: number }[] = [];

  constructor(files: readonly ts.SourceFile[]) {
    this.calls = files.flatMap((file) => nodesOf(file, ts.isCallExpression));
    this.exported = files.flatMap(declaredIn).filter(isExported);
  }

  textsOf(node: ts.Expression): Set<string> {
    const texts = new Set<string>();
    for (this.forks = []; ; this.forks.at(-1)!.taken += 1) {
      texts.add(this.text(node, new Map()));
      this.forks.length = this.forks.findLastIndex(({ taken, count }) => taken + 1 < count) + 1;
      if (this.forks.length === 0) return texts;
    }
  }

  private choose<Option>(node: ts.Node, options: readonly Option[]): Option | undefined {
    const known = this.forks.find((fork) => fork.node === node);
    if (known === undefined) this.forks.push({ node, taken: 0, count: options.length });
    return options[known?.taken ?? 0];
  }

  private once<Result>(node: ts.Node, find: () => Result): Result {
    if (!this.found.has(node)) this.found.set(node, find());
    return this.found.get(node) as Result;
  }

  private text(node: ts.Expression, scope: Scope): string {
    const value = this.value(node, scope);
    return typeof value === 'string' ? value : unknown(node);
  }

  private value(node: ts.Expression, scope: Scope): Value {
    const lazy = (part: ts.Expression) => () => this.value(part, scope);
    this.used.add(node);
    if (ts.isStringLiteralLikeNode(node) || ts.isNumericLiteral(node)) return node.text;
    if (ts.isTemplateExpression(node))
      return node.templateSpans.reduce(
        (text, span) => text + this.text(span.expression, scope) + span.literal.text,
        node.head.text,
      );
    if (ts.isParenthesizedExpression(node) || ts.isAsExpression(node))
      return this.value(node.expression, scope);
    if (ts.isConditionalExpression(node))
      return this.value(this.choose(node, [node.whenTrue, node.whenFalse])!, scope);
    if (ts.isArrayLiteralExpression(node)) return node.elements.map(lazy);
    if (ts.isObjectLiteralExpression(node))
      return new Map(
        node.properties.flatMap((one) => {
          if (ts.isPropertyAssignment(one)) return [[one.name.getText(), lazy(one.initializer)] as const];
          return ts.isShorthandPropertyAssignment(one) && ts.isIdentifier(one.name)
            ? [[one.name.text, lazy(one.name)] as const]
            : [];
        }),
      );
    if (ts.isArrowFunction(node)) return { callable: node, scope };
    if (ts.isPropertyAccessExpression(node))
      return this.part(this.value(node.expression, scope), node.name.text, node);
    if (ts.isCallExpression(node)) return this.result(node, scope);
    const declaration = ts.isIdentifier(node) ? this.declarationOf(node) : undefined;
    return declaration === undefined ? unknown(node) : this.declared(declaration, scope);
  }

  private part(whole: Value, name: string | number, node: ts.Node): Value {
    const part =
      whole instanceof Map ? whole.get(String(name)) : isList(whole) ? whole[Number(name)] : undefined;
    return part?.() ?? unknown(node);
  }

  private declarationOf(name: ts.Identifier): Declaration | undefined {
    return this.once(name, () => {
      const isNamed = (one: Declaration): boolean => one.name?.getText() === name.text;
      const holder = ts.findAncestor(name, (node) => declaredIn(node).some(isNamed));
      return (holder === undefined ? this.exported : declaredIn(holder)).find(isNamed);
    });
  }

  private declared(node: Declaration, scope: Scope): Value {
    if (ts.isFunctionDeclaration(node)) return { callable: node, scope };
    if (ts.isBindingElement(node)) {
      const { parent, propertyName = node.name! } = node;
      const name = ts.isArrayBindingPattern(parent) ? parent.elements.indexOf(node) : propertyName.getText();
      return this.part(this.declared(parent.parent as Declaration, scope), name, node.name!);
    }
    if (ts.isParameterDeclaration(node)) return scope.get(node)?.() ?? this.argumentOf(node, scope);
    const holder = node.parent.parent;
    if (ts.isForOfStatement(holder)) {
      const list = this.value(holder.expression, scope);
      return (isList(list) ? this.choose(holder, list)?.() : undefined) ?? unknown(node.name);
    }
    const isConstant = (node.parent.flags & ts.NodeFlags.Const) !== 0;
    if (!isConstant || node.initializer === undefined) return unknown(node.name);
    const value = this.value(node.initializer, scope);
    if (!isList(value)) return value;
    const pushes = this.once(node, () =>
      nodesOf(holder.parent, ts.isCallExpression).filter(
        (call) => call.expression.getText() === `${node.name.getText()}.push`,
      ),
    );
    const pushed = pushes.flatMap((call) => this.choose(call, [[], [...call.arguments]])!);
    return [...value, ...pushed.map((one) => () => this.value(one, scope))];
  }

  private argumentOf(parameter: ts.ParameterDeclaration, scope: Scope): Value {
    const callable = parameter.parent as Callable;
    const named = ts.isVariableDeclaration(callable.parent) ? callable.parent : callable;
    const callers = this.once(callable, () => {
      const name = ts.getNameOfDeclaration(named)?.getText();
      const isCaller = ({ expression }: ts.CallExpression): boolean =>
        ts.isIdentifier(expression)
          ? expression.text === name && this.declarationOf(expression) === named
          : expression.getSourceFile() === named.getSourceFile() && expression.getText() === `this.${name}`;
      return this.calls.filter(isCaller);
    });
    const given = this.choose(callable, callers)?.arguments[callable.parameters.indexOf(parameter)];
    const argument = given ?? parameter.initializer;
    return argument === undefined ? unknown(parameter.name) : this.value(argument, scope);
  }

  private result(call: ts.CallExpression, scope: Scope): Value {
    const { expression } = call;
    const args = call.arguments.map((one) => () => this.value(one, scope));
    if (!ts.isPropertyAccessExpression(expression))
      return this.apply(this.value(expression, scope), args, call);
    const method = expression.name.text;
    const list = method === 'join' || method === 'map' ? this.value(expression.expression, scope) : '';
    if (!isList(list)) return unknown(call);
    if (method === 'map') return list.map((item) => () => this.apply(args[0]!(), [item], call));
    const texts = list.map((item) => item()).map((item) => (typeof item === 'string' ? item : unknown(call)));
    return texts.join(call.arguments[0] === undefined ? ',' : this.text(call.arguments[0], scope));
  }

  private apply(target: Value, args: readonly Lazy[], call: ts.CallExpression): Value {
    if (typeof target === 'string' || !('callable' in target)) return unknown(call);
    const { parameters, body } = target.callable;
    const scope = new Map(target.scope);
    parameters.slice(0, args.length).forEach((parameter, index) => scope.set(parameter, args[index]!));
    if (body === undefined) return unknown(call);
    if (!ts.isBlock(body)) return this.value(body, scope);
    const returns = nodesOf(body, ts.isReturnStatement).filter(
      (one) => ts.findAncestor(one, ts.isFunctionLike) === target.callable,
    );
    const returned = this.choose(body, returns)?.expression;
    return returned === undefined ? unknown(call) : this.value(returned, scope);
  }
}
