import {
  createUnifiedTheme,
  palettes,
  UnifiedThemeProvider,
} from '@backstage/theme';
import LinearProgress from '@material-ui/core/LinearProgress';
import Typography from '@material-ui/core/Typography';
import { render, screen } from '@testing-library/react';
import { accessibleDefaults } from './accessibleDefaults';

describe('accessibleDefaults', () => {
  it('names progress bars, and keeps headings from skipping a level', () => {
    const theme = createUnifiedTheme({
      palette: palettes.light,
      components: accessibleDefaults,
    });

    render(
      <UnifiedThemeProvider theme={theme}>
        <LinearProgress />
        <Typography variant="h5">Owned components</Typography>
        <Typography variant="subtitle1">Guest</Typography>
      </UnifiedThemeProvider>,
    );

    expect(
      screen.getByRole('progressbar', { name: 'Progress' }),
    ).toBeInTheDocument();
    expect(screen.getAllByRole('heading')).toEqual([
      screen.getByRole('heading', { name: 'Owned components', level: 2 }),
    ]);
  });
});
