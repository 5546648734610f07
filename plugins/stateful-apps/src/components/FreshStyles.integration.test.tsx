import Divider from '@material-ui/core/Divider';
import Paper from '@material-ui/core/Paper';
import { createTheme, ThemeProvider } from '@material-ui/core/styles';
import { render, screen } from '@testing-library/react';
import { lazy, Suspense } from 'react';
import { FreshStyles } from './FreshStyles';

const Pending = lazy(() => new Promise(() => {}));

function renderAndDiscard(element) {
  render(
    <Suspense>
      {element}
      <Pending />
    </Suspense>,
  ).unmount();
}

it('leaves no style sheet behind if React discards its render', () => {
  renderAndDiscard(
    <FreshStyles>
      <Divider />
    </FreshStyles>,
  );
  expect(document.querySelector('[data-meta=MuiDivider]')).toBeNull();
});

it('overrides the sheets that other pages left behind', () => {
  const [light, dark] = ['light', 'dark'].map(type =>
    createTheme({ palette: { type } }),
  );
  for (const theme of [light, dark])
    renderAndDiscard(
      <ThemeProvider theme={theme}>
        <Paper />
      </ThemeProvider>,
    );
  const backgroundOf = element => {
    const { unmount } = render(
      <ThemeProvider theme={light}>{element}</ThemeProvider>,
    );
    const { backgroundColor } = getComputedStyle(screen.getByText('Board'));
    unmount();
    return backgroundColor;
  };
  const board = <Paper>Board</Paper>;
  expect(backgroundOf(board)).toBe('rgb(66, 66, 66)');
  expect(backgroundOf(<FreshStyles>{board}</FreshStyles>)).toBe(
    'rgb(255, 255, 255)',
  );
});
