import { risksToAccept } from './plan';

it.each([
  [
    ['MajorityRemoved', 'DisruptionBudgetExceeded', 'OrderedStart'],
    ['DisruptionBudgetExceeded MajorityRemoved', 'OrderedStart'],
  ],
  [['MajorityRemoved', 'FieldManaged'], ['MajorityRemoved']],
])('asks once per consequence of %j', (codes, sentences) => {
  const risks = codes.map(code => ({ code, sentence: code }));
  expect(risksToAccept({ risks }).map(it => it.sentence)).toEqual(sentences);
});
