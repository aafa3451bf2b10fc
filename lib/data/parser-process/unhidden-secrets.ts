import { hasSecretBytes } from '@/lib/data/formats/without-secrets';
import { isEncoding, type DecodedValue } from '@/lib/data/values/decoded-value';

/** Whether a value may have a secret that hiding would miss in its text. Nothing of it may then leave the console. */
export function mayMissSecrets({ inner, form, text, isUndecoded }: DecodedValue, path: string): boolean {
  const isInDoubt = form === null || isUndecoded || (isEncoding(form) && form !== 'utf-8');
  return isInDoubt && hasSecretBytes(inner, path, text ?? '');
}
