import { render } from '@testing-library/react';
import { appView } from '../../__testUtils__/appView';
import { RepairButton } from './RepairButton';

it("does not offer Consul's quorum repair to an app with a provider", () => {
  const view = appView(3, { provider: 'etcd' });
  const verdict = { ...view.verdict, reason: 'QuorumAway' as const };
  const { container } = render(<RepairButton view={{ ...view, verdict }} />);
  expect(container).toBeEmptyDOMElement();
});
