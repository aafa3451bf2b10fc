import { act, renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useChosenFiles, type FileToSend } from '@/components/transfer/use-chosen-files';

test('a switch counts also between the end of reading a file and the next render', async () => {
  const sent: (FileToSend | null)[] = [];
  const { result } = renderHook(() => useChosenFiles((chosen) => sent.push(chosen)));
  const { choose, treat } = result.current;
  const file = new File(['{}'], 'config.json');
  await act(async () => {
    await choose([{ name: file.name, file }]);
    treat({ asItIs: true });
  });
  expect(result.current.asItIs).toBe(true);
  expect(sent.at(-1)).toEqual({ file, keepTop: false, asItIs: true });
});
