import { hideSecrets, hideSecretsInData, placeholder } from '@/lib/base/secrets/hide';
import type { Condition } from './notices';

/** Every alert passes this on its way to a target. Its subject, its text and its link can quote names and values. Pure. */
export function withoutSecrets(condition: Condition): Condition {
  const { member, check, target, unchecked, text, link, differences } = condition;
  return {
    ...condition,
    ...hideSecretsInData({ member, check, target, unchecked }),
    // A watch's text is made of `differences`, whose secrets are hidden. A second pass would take arrows for values.
    text: differences === undefined ? hideSecrets(text) : text,
    ...(link !== undefined && {
      link: hideSecrets(link).replaceAll(placeholder, encodeURIComponent(placeholder)),
    }),
  };
}
