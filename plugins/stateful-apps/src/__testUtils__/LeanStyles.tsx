import { jssPreset, StylesProvider } from '@material-ui/core/styles';
import { create, Plugin } from 'jss';
import { PropsWithChildren } from 'react';

/**
 * The properties that make an element visible, announced or clickable without
 * layout.
 */
const PERCEIVED = [
  'content',
  'display',
  'opacity',
  'pointer-events',
  'visibility',
];

const perceivedOnly: Plugin = {
  onProcessStyle: style =>
    Object.fromEntries(
      Object.entries(style).filter(([name]) => PERCEIVED.includes(name)),
    ),
};

const jss = create({ plugins: [...jssPreset().plugins, perceivedOnly] });

/**
 * Drops styles that have no effect in jsdom. Each role query matches every rule
 * against every element, which takes half of a test's time.
 */
export function LeanStyles({ children }: PropsWithChildren) {
  return <StylesProvider jss={jss}>{children}</StylesProvider>;
}
