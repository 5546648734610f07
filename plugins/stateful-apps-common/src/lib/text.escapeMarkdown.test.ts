import { escapeMarkdown } from './text';

describe('escapeMarkdown', () => {
  it.each([
    ['![a](b) <i>', '!\\[a\\](b) &lt;i>'],
    ['# a', '\\# a'],
    ['a\n  > b\n- c\n===', 'a\n  \\> b\n\\- c\n\\==='],
    ['1. a', '1\\. a'],
    ['10.0.0.1 is consul-0', '10.0.0.1 is consul-0'],
  ])('keeps %j as text', (text, escaped) => {
    expect(escapeMarkdown(text)).toBe(escaped);
  });
});
