import js from '@eslint/js';
import reactHooks from 'eslint-plugin-react-hooks';
import { defineConfig } from 'eslint/config';
import tseslint from 'typescript-eslint';
import browsers from './tests/support/eslint-browsers.mjs';
import layers from './tests/support/eslint-layers.mjs';

const nodeGlobals = [
  'process',
  'console',
  'URL',
  'Buffer',
  'setTimeout',
  'clearTimeout',
  'setInterval',
  'clearInterval',
  'setImmediate',
  'fetch',
  'AbortController',
  'AbortSignal',
  'performance',
];

// The code in these folders must be deterministic: no sockets, files, timers, clocks or randomness.
const pureFolders = [
  'lib/base',
  'lib/jute',
  'lib/protocol',
  'lib/api',
  'server/tree',
  'server/session',
  'server/processors',
  'server/quorum',
  'server/zab',
  'server/election',
  'lib/lenses',
  'lib/data/checks',
  'lib/services/core/command-output',
  'lib/services/ensemble/locks/model',
];
const browserFolders = [
  'app',
  'components',
  'lib/api',
  'lib/base',
  'lib/data/values',
  'lib/i18n',
  'lib/protocol',
  'lib/queries',
];
const impureGlobals = [
  ...nodeGlobals.filter((name) => name !== 'Buffer' && name !== 'URL'),
  'queueMicrotask',
  'crypto',
];

const spreadLiterals = {
  selector:
    'ObjectExpression > SpreadElement > :matches(ObjectExpression, TSAsExpression[expression.type="ObjectExpression"])',
  message: 'Write the properties into the object itself.',
};

const uncheckedJson = {
  selector:
    'CallExpression[callee.object.name="JSON"][callee.property.name="parse"]:not(TSAsExpression[typeAnnotation.type="TSUnknownKeyword"] > *)',
  message:
    'Read stored JSON with parseStored (lib/base/stored-json.ts). Cast other JSON to unknown, and check it.',
};

export default defineConfig(
  { ignores: ['.next/**', 'dist/**', 'data/**', 'node_modules/**', 'next-env.d.ts', 'tests/.tmp/**'] },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  js.configs.recommended,
  ...tseslint.configs.recommended,
  {
    files: ['**/*.{ts,tsx}'],
    plugins: { layers },
    rules: {
      'layers/direction': 'error',
      'no-duplicate-imports': ['error', { allowSeparateTypeImports: true }],
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/consistent-type-imports': 'error',
      eqeqeq: 'error',
      'no-console': 'error',
    },
  },
  {
    files: ['{app,components,lib,server}/**/*.{ts,tsx}'],
    rules: { 'no-restricted-syntax': ['error', spreadLiterals] },
  },
  {
    files: ['{lib/services,lib/access/accounts,lib/data/history,lib/store/sqlite,server/recorder}/**/*.ts'],
    rules: { 'no-restricted-syntax': ['error', spreadLiterals, uncheckedJson] },
  },
  {
    files: ['**/*.tsx', 'app/**/*.ts', 'components/**/*.ts', 'lib/queries/**/*.ts'],
    plugins: { 'react-hooks': reactHooks },
    rules: reactHooks.configs.recommended.rules,
  },
  {
    files: pureFolders.map((folder) => `${folder}/**/*.ts`),
    ignores: ['server/election/connections.ts'],
    rules: {
      'no-restricted-globals': ['error', ...impureGlobals],
      'no-restricted-properties': [
        'error',
        { object: 'Date', property: 'now', message: 'Take the time as a parameter.' },
        { object: 'Math', property: 'random', message: 'Take random values as a parameter.' },
      ],
      'no-restricted-syntax': [
        'error',
        spreadLiterals,
        {
          selector: 'NewExpression[callee.name="Date"][arguments.length=0]',
          message: 'Take the time as a parameter.',
        },
      ],
      'no-restricted-imports': [
        'error',
        // Hashing and compression are deterministic. All other Node modules are banned.
        {
          patterns: [
            {
              regex: '^node:(?!(crypto|zlib)$)',
              message: 'This folder must not do I/O (docs/decisions.md).',
            },
          ],
        },
      ],
    },
  },
  {
    files: ['{app,components}/**/*.tsx'],
    ignores: ['components/ui/link.tsx'],
    rules: {
      'no-restricted-imports': ['error', { name: 'next/link', message: 'Use components/ui/link.tsx.' }],
    },
  },
  {
    files: ['lib/services/**/*.ts', 'app/api/**/*.ts'],
    rules: {
      'no-restricted-properties': [
        'error',
        { object: 'Date', property: 'now', message: 'Use clock.now() from lib/config/clock.ts.' },
      ],
    },
  },
  {
    // Checks browser code against the versions in package.json's "browserslist" (docs/browsers.md).
    files: browserFolders.map((folder) => `${folder}/**/*.{ts,tsx}`),
    ignores: ['app/api/**'],
    plugins: { browsers },
    rules: { 'browsers/supported': 'error' },
  },
  {
    files: ['**/*.{js,mjs}'],
    languageOptions: { globals: Object.fromEntries(nodeGlobals.map((name) => [name, 'readonly'])) },
  },
  { files: ['tests/**', 'server/tools/**', 'lib/launch/**'], rules: { 'no-console': 'off' } },
);
