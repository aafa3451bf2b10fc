import { InvalidArgumentError, Option } from 'commander';
import { presets } from '@/lib/api/acl-rules';
import type { AclOptions } from '@/lib/api/job-requests';
import { AclQuestion, aclQuestionText } from '@/lib/data/acls/acl-question';
import { isSameAcl, NewAcls, type AclOrigin, type AclTarget } from '@/lib/data/acls/new-acls';
import type { Entries } from '@/lib/data/acls/relatives';
import { parentPath } from '@/lib/protocol/path';
import { typedAcl } from '@/lib/shell/typed-acl';
import { StorageError } from '@/server/storage/errors';
import type { AccessReview } from './access-review';
import type { LineOutput } from '@/lib/command/output';
import { counted } from './progress';

/** Applies the console's rule for the ACLs of new znodes to a running cluster. */

export interface NewZnode {
  readonly path: string;
  readonly acl: Entries;
}

const choiceNames = {
  parent: '--new-acl parent',
  source: '--new-acl source',
  other: '--new-acl scheme:id:permissions',
};

function newAclOf(text: string): AclOptions['newAcl'] {
  if (text === 'parent' || text === 'source') return text;
  const acl = typedAcl(text);
  if (acl !== null) return acl;
  throw new InvalidArgumentError(
    'It must be parent, source, or an ACL such as sasl:orders:cdrwa,world:anyone:r.',
  );
}

export const newAclOption = (): Option =>
  new Option(
    '--new-acl <acl>',
    'for new znodes whose ACL is unknown, or that have no relative to take one from: parent, source, or scheme:id:permissions,…',
  ).argParser(newAclOf);

export class LiveNewAcls {
  readonly rule: NewAcls;
  private readonly question = new AclQuestion();
  private replaced = 0;

  constructor(
    private readonly access: AccessReview,
    origin: AclOrigin,
    options: AclOptions,
    relatives?: AclTarget['relatives'],
  ) {
    this.rule = new NewAcls(origin, options, { nearest: (path) => access.nearest(path), relatives });
  }

  /** Returns the ACL of a new znode, or null if it is left out because its own is unknown. Parents come first. */
  async create(path: string, own: Entries | null): Promise<Entries | null> {
    const decision = await this.rule.decide(path, own);
    this.question.add(path, own, decision);
    const { acl, question } = decision;
    // `requireDecided` will fail. Until then, all znodes that need an answer are collected.
    if (acl === null) return question === 'unknown' ? null : [];
    const isChosen = question !== undefined && decision.exposure?.isProtected !== true;
    if (!isChosen && !isSameAcl(acl, own ?? presets.open)) this.replaced += 1;
    if (decision.opens === true) this.access.noteOpened(path, own!, acl);
    await this.access.create(path, acl);
    return acl;
  }

  /** Returns the ancestors that must be created first, topmost first. */
  async missingParentsOf(path: string): Promise<NewZnode[]> {
    const parent = parentPath(path);
    if (parent === '/' || (await this.access.exists(parent))) return [];
    return [
      ...(await this.missingParentsOf(parent)),
      { path: parent, acl: (await this.create(parent, null))! },
    ];
  }

  /** With `needsAll`, a znode whose ACL is unknown cannot be left out either. */
  requireDecided(needsAll = false): void {
    if (this.question.isBlocking || needsAll)
      throw new StorageError(`Nothing was written. ${aclQuestionText(this.question.view()!, choiceNames)}`);
  }

  print(out: LineOutput): void {
    if (this.replaced > 0)
      out.line(
        `The ACL of ${counted(this.replaced, 'new znode')} comes from a parent or siblings in the target.`,
      );
  }
}
