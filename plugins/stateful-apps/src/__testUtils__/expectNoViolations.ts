import { act } from '@testing-library/react';
import { run } from 'axe-core';

/**
 * Fails on any axe violation in an element. Contrast and landmarks need a whole
 * page in a browser, so they are skipped.
 */
export async function expectNoViolations(element: Element): Promise<void> {
  // axe takes real time, in which timers and responses update the page.
  const { violations } = await act(() =>
    run(element, {
      rules: {
        'color-contrast': { enabled: false },
        region: { enabled: false },
      },
    }),
  );
  expect(
    violations.map(({ id, nodes }) => ({
      id,
      nodes: nodes.map(({ html }) => html),
    })),
  ).toEqual([]);
}
