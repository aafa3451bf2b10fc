export const nodeTabs = ['value', 'stat', 'acl', 'children', 'history'] as const;
export type NodeTab = (typeof nodeTabs)[number];
