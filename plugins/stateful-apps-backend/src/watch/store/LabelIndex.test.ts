import { LabelIndex } from './LabelIndex';

const object = (uid, labels) => ({ uid, namespace: 'shop', labels });

it('narrows a large namespace by the rarest label, and follows changes', () => {
  const index = new LabelIndex(it => it.labels);
  for (let n = 0; n < 100; n++)
    index.add(object(`db-${n}`, { app: 'db', instance: `${n}` }));
  const near = () =>
    index.near('shop', { app: 'db', instance: '7' }).map(it => it.uid);
  expect(near()).toEqual(['db-7']);

  const added = [
    object('role', { instance: '7', role: 'primary' }),
    object('all', {}),
    object('other', { app: 'web' }),
  ];
  for (const it of added) index.add(it);
  expect(near()).toEqual(['db-7', 'role', 'all']);

  for (const it of added) index.remove(it);
  expect(near()).toEqual(['db-7']);
  expect(index.near('shop', {})).toHaveLength(100);
});
