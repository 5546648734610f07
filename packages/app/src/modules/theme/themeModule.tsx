import { createFrontendModule } from '@backstage/frontend-plugin-api';
import { ThemeBlueprint } from '@backstage/plugin-app-react';
import {
  createUnifiedTheme,
  palettes,
  UnifiedThemeProvider,
} from '@backstage/theme';
import DarkIcon from '@material-ui/icons/Brightness2';
import LightIcon from '@material-ui/icons/WbSunny';
import { ReactElement } from 'react';
import { accessibleDefaults } from './accessibleDefaults';

/**
 * Replaces Backstage's theme of the same name, so that a user's saved choice
 * still applies.
 */
function makeTheme(
  variant: 'light' | 'dark',
  title: string,
  icon: ReactElement,
) {
  const unified = createUnifiedTheme({
    palette: palettes[variant],
    components: accessibleDefaults,
  });
  return ThemeBlueprint.make({
    name: variant,
    params: {
      theme: {
        id: variant,
        title,
        variant,
        icon,
        Provider: ({ children }) => (
          <UnifiedThemeProvider theme={unified}>
            {children}
          </UnifiedThemeProvider>
        ),
      },
    },
  });
}

/** Backstage's two themes, with accessibility fixes. */
export const themeModule = createFrontendModule({
  pluginId: 'app',
  extensions: [
    makeTheme('light', 'Light Theme', <LightIcon />),
    makeTheme('dark', 'Dark Theme', <DarkIcon />),
  ],
});
