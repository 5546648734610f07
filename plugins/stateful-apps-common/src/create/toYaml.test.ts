import { parse } from 'yaml';
import { toYaml } from './toYaml';

it.each(['2028', '2029', '0085', '007f', 'feff', 'ffff'])(
  'escapes U+%s, which kubectl would misread',
  code => {
    const character = String.fromCharCode(parseInt(code, 16));
    const data = {
      page: `<h1>A page of several long lines</h1>\n\\${character}immutable: true\n`,
      [`a${character}b`]: [`a ${character} b`],
    };
    const yaml = toYaml({ data });
    expect(yaml).not.toContain(character);
    expect(parse(yaml)).toEqual({ data });
  },
);

it('keeps literal blocks and lists', () => {
  expect(toYaml([{ page: 'ä\nb\n' }])).toBe('- page: |\n    ä\n    b\n');
});
