import { AccessControl } from './AccessControl';

const TEAM = 'group:default/team';
const credentials = { principal: { type: 'user' } };
const auth = {
  isPrincipal: ({ principal }, type) => principal.type === type,
  getOwnServiceCredentials: async () => ({}),
};
const fail = () => Promise.reject(new Error('Down.'));

it("applies no policy decision if the access rules cannot get the user's groups", async () => {
  const control = new AccessControl({
    auth,
    config: {
      getOptional: () => ({ adminGroups: [TEAM] }),
      getOptionalBoolean: () => true,
    },
    userInfo: { getUserInfo: fail },
  });
  await expect(
    control.narrow(
      { result: 'ALLOW' },
      'stateful-apps.snapshot.download',
      credentials,
    ),
  ).rejects.toThrow('Down.');
});
