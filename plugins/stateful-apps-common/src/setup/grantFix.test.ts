import { grantCommand, grantFix } from './grantFix';

describe('the fix for a missing RBAC permission', () => {
  it("quotes the cluster, and adds only the apps' namespaces", () => {
    expect(
      grantCommand('prod; eu', [
        { grant: 'read', namespace: 'shop' },
        { grant: 'read-leases', namespace: 'kube-node-lease' },
      ]),
    ).toBe(
      "node dist-packages/connect.mjs --cluster 'prod; eu' --add --health-namespaces shop --apply",
    );
  });

  it('has no command for a role that connect never grants', () => {
    expect(grantFix('probe-usage', {})).toMatch(/^Bind .* dedicated probe/);
  });
});
