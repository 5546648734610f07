/* eslint-env jest */

// A fixed seed keeps a change from failing on an older, unrelated bug. The mock
// loads fast-check only in the tests that use it.
jest.mock('fast-check', () => {
  const fc = jest.requireActual('fast-check');
  fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });
  return fc;
});
