import { selectsPodsOf } from './clients';

it('ignores a Service whose selector matches only in part', () => {
  const templateLabels = { app: 'consul', release: 'shop' };
  const selects = release =>
    selectsPodsOf({ templateLabels }, { selector: { app: 'consul', release } });
  expect(selects('shop')).toBe(true);
  expect(selects('other')).toBe(false);
});
