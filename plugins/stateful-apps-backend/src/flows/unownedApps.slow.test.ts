import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(120_000);

const ADMIN = 'user:default/mock';

it('tells the administrators once that an app without an owner lost its quorum', async () => {
  const stage = await BackupDriver.start({
    chain: { access: { adminGroups: [ADMIN] } },
  });
  const toAdmins = () =>
    stage.notifications.filter(it => it.recipients.entityRef.includes(ADMIN));
  try {
    await stage.killPods(1, 2);
    await stage.verdict('QuorumLost');
    await stage.pass(8 * 60_000);

    expect(toAdmins()).toMatchObject([
      {
        payload: {
          description: 'Lost quorum: course/consul on practice.',
          severity: 'high',
        },
      },
    ]);
  } finally {
    await stage.stop();
  }
});
