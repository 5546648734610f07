import { aclInHcl, readHcl } from './hcl';

describe('readHcl', () => {
  it.each<[string, boolean | undefined]>([
    ['acl { tokens { agent = "}" } enabled = true }', true],
    ['acl={enabled=true}', true],
    ['{"acl": {"enabled": true}}', true],
    ['acl = [{ enabled = true }]', true],
    ['retry_join = ["a", "b"] acl { enabled = true }', true],
    ['acl_datacenter = "dc1"', true],
    ['acl_datacenter = "dc1" acl { enabled = false }', false],
    ['# acl { enabled = true }', undefined],
    ['/* acl { enabled = true } */', undefined],
    ['note = "\\" acl { enabled = true }"', undefined],
    ['acl { policy { enabled = true } }', undefined],
  ])('finds ACLs in %s: %s', (fragment, expected) => {
    expect(aclInHcl(readHcl([fragment]))).toBe(expected);
  });

  it('lets a later fragment override an earlier one', () => {
    const hcl = readHcl(['ports { http = 80 }', 'ports { http = -1 }']);
    expect(hcl.get('ports.http')).toBe('-1');
  });

  // At this size, a quadratic reader would not finish.
  it.each([' ', 'acl {', 'a{b=1 ', '/*', '"', '#'])(
    'reads a megabyte of %j',
    filler => {
      const fragment = `acl${filler.repeat(2 ** 20 / filler.length)}`;
      const hcl = readHcl([fragment, 'server = true']);
      expect(hcl.get('server')).toBe('true');
    },
  );
});
