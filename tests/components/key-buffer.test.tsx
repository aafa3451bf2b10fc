import { userEvent } from '@testing-library/user-event';
import { expect, onTestFinished, test } from 'vitest';
import { startKeyBuffer, takeBufferedKeys } from '@/components/ui/key-buffer';

test('text that is pasted while the palette loads reaches its field, and not the page', async () => {
  const user = userEvent.setup();
  const field = document.body.appendChild(document.createElement('input'));
  onTestFinished(() => field.remove());
  field.focus();
  startKeyBuffer();
  await user.keyboard('a');
  await user.paste('No provider\r\navailable');
  expect([takeBufferedKeys(), field.value]).toEqual(['aNo provider available', '']);
  await user.paste('later');
  expect(field.value).toBe('later');
});
