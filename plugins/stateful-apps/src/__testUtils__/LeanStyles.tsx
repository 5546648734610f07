import { jssPreset, StylesProvider } from '@material-ui/core/styles';
import { create, Plugin } from 'jss';
import { PropsWithChildren } from 'react';

/** What decides, without a layout, whether something is seen, read out or can be clicked. */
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
 * Leaves out styles that nobody could notice in jsdom. It holds each rule against
 * each element whenever a role is looked for, which is half the time of a test.
 */
export function LeanStyles({ children }: PropsWithChildren) {
  return <StylesProvider jss={jss}>{children}</StylesProvider>;
}
