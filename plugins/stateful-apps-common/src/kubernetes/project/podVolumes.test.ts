import { projectMounts } from './podVolumes';

it('keeps a mount’s subPath or subPathExpr', () => {
  const mountOf = (more: object) => {
    const mount = { name: 'data', mountPath: '/data', ...more };
    const containers = [{ name: 'consul', volumeMounts: [mount] }];
    return projectMounts({ containers })[0].subPath;
  };
  expect(mountOf({})).toBeUndefined();
  expect(mountOf({ subPath: 'raft' })).toBe('raft');
  expect(mountOf({ subPathExpr: '$(POD_NAME)' })).toBe('$(POD_NAME)');
});
