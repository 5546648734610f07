import { parseConsulInput } from '../input/parse';

const optionsOf = (input: object) =>
  parseConsulInput({
    cluster: 'one',
    namespace: 'course',
    name: 'shop',
    ...input,
  }).options;

describe('TLS and ACLs', () => {
  it.each([
    [{}, true, true],
    [{ acls: false }, true, false],
    [{ tls: false }, false, true],
    [{ preset: 'course' }, false, false],
    [{ preset: 'course', tls: true }, true, false],
    [{ preset: 'course', acls: true }, true, true],
    [{ preset: 'course', acls: true, tls: false }, false, true],
  ])('of a new app with %j are %s and %s', (input, tls, acls) => {
    expect(optionsOf(input)).toMatchObject({ tls, acls });
  });

  it.each([
    [{}, 'tls, acls'],
    [{ preset: 'recommended', tls: true }, 'acls'],
    [{ acls: false }, 'tls'],
    [{ tls: '', acls: null }, 'tls, acls'],
    [{ preset: 'course', acls: true }, 'tls'],
  ])('are not guessed in a render with %j', (input, missing) => {
    expect(() => optionsOf({ mode: 'render', ...input })).toThrow(
      new RegExp(`^${missing}: required .*For an existing app.*false.*image`),
    );
  });

  it.each([
    [{ tls: false, acls: false }, false],
    [{ tls: true, acls: true }, true],
    [{ preset: 'course' }, false],
  ])('are rendered with %j', (input, isOn) => {
    expect(optionsOf({ mode: 'render', ...input })).toMatchObject({
      tls: isOn,
      acls: isOn,
    });
  });
});
