// The types of oxlint's rules, which its package exports only as parts of the tester's.
import type { RuleTester } from 'oxlint/plugins-dev';

export type Rule = Parameters<RuleTester['run']>[1];
export type Context = Parameters<NonNullable<Rule['create']>>[0];
export type Node = NonNullable<ReturnType<Context['sourceCode']['getNodeByRangeIndex']>>;
export type NodeOf<Type extends Node['type']> = Extract<Node, { type: Type }>;
