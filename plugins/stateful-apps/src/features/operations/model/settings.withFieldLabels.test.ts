import { t } from '../../../__testUtils__/englishText';
import { withFieldLabels } from './settings';

it.each([
  ['resources.limits.memory: Bad.', 'Memory limit: Bad.'],
  ['image: A.\nhtml.pages.1: B.', 'Image: A.\nPage of replica 1: B.'],
  ['imagePullSecrets.0: Bad.', 'Image pull Secrets: Bad.'],
  ['extraConfig: Bad.', 'extraConfig: Bad.'],
])('shows %j with the labels of the form', (sentence, shown) => {
  const { guards } = withFieldLabels({ guards: [{ sentence }] }, t);
  expect(guards[0].sentence).toBe(shown);
});
