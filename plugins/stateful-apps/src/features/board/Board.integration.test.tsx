import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { screen } from '@testing-library/react';
import { appView } from '../../__testUtils__/appView';
import { t } from '../../__testUtils__/englishText';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { Board } from './Board';
import { boardModel } from './model/board';

const viewOf = fixture => assessApp(loadFixture(fixture), 1);

function show(view) {
  renderWithBackend(
    <Board
      app={view.ref}
      caption="Replicas"
      board={boardModel(view, t)}
      asOf={view.asOf}
    />,
  );
  return screen.findByRole('table');
}

it.each([
  ['nginx', 1, viewOf('web-two-identities')],
  ['a failing app', 1, viewOf('crash-loop')],
  ['an app with a row per replica', 1, appView(7)],
  ['members without a log position', 1, appView(3, { provider: 'http' })],
  [
    'a Consul that is not queried',
    1,
    { ...viewOf('consul-all-hang'), probingOff: 'Denied.' },
  ],
  ['a Consul that does not respond', 3, viewOf('consul-all-hang')],
  ['a healthy Consul', 0, viewOf('consul-healthy')],
])('says "Data not checked" for %s %i times', async (_, times, view) => {
  await show(view);
  expect(screen.queryAllByText(/^Data not checked/)).toHaveLength(times);
});

it('heads the disks of nginx with their PVCs, and is silent on different pages', async () => {
  const table = await show(viewOf('web-two-identities'));
  expect(table).toHaveTextContent('www-web-0 (outlives the pod)');
  expect(screen.getAllByText('www-web-0')).toHaveLength(1);
  expect(table).not.toHaveTextContent('differs');
});

it('mentions equal pages', async () => {
  await show(viewOf('web-same-page'));
  expect(screen.getByRole('row', { name: /^Page/ })).toHaveTextContent(
    /same .*web-same-1/,
  );
});
