import { expect, test } from 'vitest';
import { FailingTasks, TasksPanel } from '@/components/console/tasks-panel';
import type { BackgroundTask } from '@/lib/api/console';
import { renderComponent, renderedText } from '../support/dom/render';

const task = (name: string, state: BackgroundTask['state']): BackgroundTask => ({
  name,
  state,
  lastSuccessAt: null,
  failures: 1,
});

test('working tasks are listed only on request', () => {
  const tasks = [task('sampling', 'ok')];
  expect(renderedText(<FailingTasks tasks={tasks} />)).toBe('');
  expect(
    renderComponent(<TasksPanel tasks={tasks} />)
      .getByText('sampling')
      .closest('details')!.open,
  ).toBe(false);
});

test('failing and stuck tasks are shown without the others', () => {
  const tasks = [task('sampling', 'ok'), task('alerts', 'failing'), task('disk', 'hanging')];
  const text = renderedText(<FailingTasks tasks={tasks} />);
  expect(text).toMatch(/alerts.*Failing.*disk.*Stuck/);
  expect(text).not.toContain('sampling');
});
