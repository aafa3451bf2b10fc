// Rejects APIs that a supported browser lacks (newer-apis.mjs). Globals and their members are detected reliably. A
// method of an arbitrary object is detected by name, if no older API has the same name.
import { newerApis, distinctiveNames } from './newer-apis.mjs';

const byName = new Map(
  newerApis.map((api) => [api.owner === null ? api.name : `${api.owner}.${api.name}`, api]),
);

export const supportedBrowsers = {
  meta: {
    type: 'problem',
    schema: [],
    messages: {
      newer: '{{name}} is missing in supported browsers ({{needs}}); see docs/reference/browsers.md.',
    },
  },
  create(context) {
    const report = (node, name, api) =>
      context.report({ node, messageId: 'newer', data: { name, needs: api.needs.join(', ') } });
    return {
      'Program:exit'(program) {
        const { through, variables } = context.sourceCode.getScope(program);
        // The language's own globals are variables of this scope. The browser's are unresolved.
        for (const { identifier } of [...through, ...variables.flatMap(({ references }) => references)]) {
          const { parent } = identifier;
          const isType = parent.type.startsWith('TS') || parent.operator === 'typeof';
          const api = byName.get(identifier.name);
          if (api !== undefined && !isType) report(identifier, identifier.name, api);
          if (parent.type !== 'MemberExpression' || parent.object !== identifier || parent.computed) continue;
          const name = `${identifier.name}.${parent.property.name}`;
          const member = byName.get(name);
          if (member !== undefined) report(parent, name, member);
        }
      },
      'CallExpression > MemberExpression.callee[computed=false]'({ object, property }) {
        const api = distinctiveNames.get(property.name);
        if (api === undefined || object.name === api.owner) return;
        report(property, `${api.owner}.${api.name}`, api);
      },
    };
  },
};
