import { fitsInUrl } from './keyWrites';

it('puts no key in a URL that would address another key', () => {
  expect(['a/b', 'a/', 'a/../b', 'a/./b', 'a//b'].filter(fitsInUrl)).toEqual([
    'a/b',
    'a/',
  ]);
});
