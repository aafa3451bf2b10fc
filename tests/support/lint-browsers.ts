// Rejects what a supported browser lacks (newer-apis.ts) in the files that browsers run (browser-code.ts). Globals and
// their members are detected reliably. A rule sees no types, so a method of an arbitrary object is detected by name, if
// no older API has the same name. Arrays have most of an iterator's methods, so those are detected by their receiver.
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { browserCode } from './browser-code.ts';
import type { Context, Node, NodeOf, Rule } from './lint-types.ts';
import { distinctiveNames, newerApis, newerSyntax, type Api } from './newer-apis.ts';

const fullName = ({ owner, name }: Api): string => (owner === null ? name : `${owner}.${name}`);
const byName = new Map(newerApis.map((api) => [fullName(api), api]));

const iteratorType = String.raw`(?:\w*Iterator|Generator)(?:Object)?<`;
const iteratorFunction = new RegExp(
  String.raw`(?:\bfunction\* |^ +\*)(\w+)[<(]|\b(\w+)(?: = )?(?:<[^(\n]*>)?\([^()]*\): ${iteratorType}`,
  'gm',
);

/** The files that browsers run, and the names of the functions and methods that return an iterator there. */
function readProject(root: string) {
  const files = browserCode(root);
  const own = files.values().flatMap(({ text }) => text.matchAll(iteratorFunction));
  const names = own.map(([, generator, typed]) => generator ?? typed);
  return { files, iteratorSources: new Set(['keys', 'values', 'entries', 'matchAll', ...names]) };
}

const projects = new Map<string, ReturnType<typeof readProject>>();

function declarationOf(node: NodeOf<'Identifier'>, { sourceCode }: Context) {
  for (
    let scope: ReturnType<typeof sourceCode.getScope> | null = sourceCode.getScope(node);
    scope !== null;
    scope = scope.upper
  ) {
    const variable = scope.set.get(node.name);
    if (variable !== undefined) return variable.identifiers[0];
  }
  return undefined;
}

/** Whether an expression is a call of one of `sources`, or a variable with such a value or an iterator's type. */
function isIterator(node: Node, sources: ReadonlySet<string | undefined>, context: Context): boolean {
  const isOne = (other: Node): boolean => isIterator(other, sources, context);
  const textOf = (other: Node): string => context.sourceCode.getText(other);
  switch (node.type) {
    case 'ChainExpression':
    case 'TSNonNullExpression':
    case 'TSAsExpression':
      return isOne(node.expression);
    case 'LogicalExpression':
      return isOne(node.left) || isOne(node.right);
    case 'ConditionalExpression':
      return isOne(node.consequent) || isOne(node.alternate);
    case 'CallExpression': {
      const { callee } = node;
      if (callee.type !== 'MemberExpression') return sources.has(textOf(callee));
      const name = textOf(callee.property);
      return name === 'Symbol.iterator' || (sources.has(name) && textOf(callee.object) !== 'Object');
    }
    case 'Identifier': {
      const declared = declarationOf(node, context);
      if (declared === undefined) return false;
      if (new RegExp(String.raw`^\w+\??: ${iteratorType}`).test(textOf(declared))) return true;
      const { parent } = declared;
      return parent.type === 'VariableDeclarator' && parent.init !== null && isOne(parent.init);
    }
    default:
      return false;
  }
}

/** The uses of globals as values. `typeof` only asks whether one exists. */
function globalsIn(program: Node, { sourceCode }: Context) {
  const { through, variables } = sourceCode.getScope(program);
  // The language's own globals are variables of this scope. The browser's are unresolved.
  return [...through, ...variables.flatMap(({ references }) => references)]
    .map(({ identifier }) => identifier)
    .filter(({ parent }) =>
      parent.type === 'UnaryExpression'
        ? parent.operator !== 'typeof'
        : !/^TS(?!As|NonNull|Satisfies)/.test(parent.type),
    );
}

export const supportedBrowsers: Rule = {
  meta: {
    type: 'problem',
    schema: [],
    messages: {
      newer: '{{name}} is missing in supported browsers ({{needs}}). They run this file, {{why}}.',
      node: '{{name}} exists only in Node. Browsers run this file, {{why}}.',
    },
  },
  create(context) {
    const { files, iteratorSources } = projects.getOrInsertComputed(context.cwd, readProject);
    const file = files.get(path.relative(context.cwd, context.filename).replaceAll(path.sep, '/'));
    if (file === undefined) return {};
    const why = file.importer === null ? 'which is an entry point' : `which ${file.importer} imports`;
    const report = (node: Node, api: Api | undefined): void => {
      if (api === undefined || api.needs.length === 0) return;
      context.report({
        node,
        messageId: 'newer',
        data: { name: fullName(api), needs: api.needs.join(', '), why },
      });
    };
    return {
      'Program:exit'(program) {
        for (const identifier of globalsIn(program, context)) {
          const { name, parent } = identifier;
          if (byName.has(name)) report(identifier, byName.get(name));
          else if (parent.type === 'MemberExpression' && parent.object === identifier && !parent.computed)
            report(parent, byName.get(`${name}.${parent.property.name}`));
        }
      },
      CallExpression({ callee }) {
        if (callee.type !== 'MemberExpression' || callee.computed) return;
        const { object, property } = callee;
        const helper = byName.get(`Iterator.${property.name}`);
        if (helper !== undefined && isIterator(object, iteratorSources, context)) report(property, helper);
        else if (object.type !== 'Identifier' || !byName.has(`${object.name}.${property.name}`))
          report(property, distinctiveNames.get(property.name));
      },
      VariableDeclaration(node) {
        if (node.kind.endsWith('using')) report(node, newerSyntax.using);
      },
      Literal(node) {
        if ('regex' in node) {
          if (node.regex.flags.includes('v')) report(node, newerSyntax.unicodeSets);
          if (/(?<!\\)\(\?[ims-]+:/.test(node.regex.pattern)) report(node, newerSyntax.modifiers);
        } else if (typeof node.value === 'string' && 'source' in node.parent && node.parent.source === node) {
          const isLoaded = file.packages.includes(node.value);
          if (isLoaded && isBuiltin(node.value))
            context.report({ node, messageId: 'node', data: { name: node.value, why } });
        }
      },
    };
  },
};
