import { StylesProvider } from '@material-ui/core/styles';
import { ReactNode, useLayoutEffect, useState } from 'react';

/**
 * Keeps a page in the current theme. Material UI 4 attaches a style sheet while
 * it renders, and never removes the sheet if React discards that render. Both
 * themes have classes such as `MuiPaper-root`, so the later sheet wins.
 */
export function FreshStyles({ children }: { children: ReactNode }) {
  // A new manager attaches its sheets after any that other pages left behind.
  const [sheets, setSheets] = useState<Map<unknown, unknown>>();
  // React may discard the render after a lazy import, but not one that a layout effect starts.
  useLayoutEffect(() => setSheets(it => it ?? new Map()), []);
  if (!sheets) return null;
  return <StylesProvider sheetsManager={sheets}>{children}</StylesProvider>;
}
