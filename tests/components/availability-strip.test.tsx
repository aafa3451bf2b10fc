import { act } from '@testing-library/react';
import { useState } from 'react';
import { expect, test } from 'vitest';
import { AvailabilityStrip } from '@/components/overview/availability-strip';
import type { AvailabilityView } from '@/lib/api/availability';
import { renderComponent } from '../support/dom/render';

const minute = 60_000;

/** A silence touches several runs of minutes, and so do the members' own episodes. */
function hourWith(observed: AvailabilityView['lastHour']['observed']): AvailabilityView {
  const span = { from: 54.6 * minute, to: 58.2 * minute, kind: 'unanswered', isOutage: false } as const;
  const episodes = [
    { ...span, member: null },
    { ...span, member: 'zk1:2181', from: 53.9 * minute },
  ];
  return {
    ratio: 1,
    observedMs: minute,
    downMs: 0,
    lastHour: { from: 0, to: 60 * minute, observed, episodes },
  };
}

test('the strip keeps its 60 minutes when a silence is judged, and says how long was unknown', () => {
  const before = hourWith([
    { from: 0, to: 54.6 * minute },
    { from: 58.2 * minute, to: 60 * minute },
  ]);
  const judged = hourWith([{ from: 0, to: 60 * minute }]);
  judged.lastHour.episodes.pop();
  function Live() {
    const [availability, setAvailability] = useState(before);
    return (
      <>
        <AvailabilityStrip cluster="shop" availability={availability} />
        <button onClick={() => setAvailability(judged)}>Judge</button>
      </>
    );
  }
  const { container, getByText } = renderComponent(<Live />);
  const count = (state: string) => container.querySelectorAll(`[data-minute${state}]`).length;
  expect([count(''), count('=unknown')]).toEqual([60, 5]);
  expect(container.textContent).toContain('Unknown for 3 min 36 s of the last hour');
  act(() => getByText('Judge').click());
  expect([count(''), count('=good')]).toEqual([60, 60]);
  expect(container.textContent).not.toContain('Unknown for');
});
