import { renderInTestApp } from '@backstage/frontend-test-utils';
import { kubernetesApiRef } from '@backstage/plugin-kubernetes-react';
import { screen } from '@testing-library/react';
import { IdentityEvents } from './Inspector';

function show(status: number, body: object) {
  const proxy = async () => new Response(JSON.stringify(body), { status });
  renderInTestApp(
    <IdentityEvents
      app={{ cluster: 'east', namespace: 'course', name: 'web' }}
      identity={{ name: 'web-0', hasPod: true }}
    />,
    { apis: [[kubernetesApiRef, { proxy }]] },
  );
}

describe('IdentityEvents', () => {
  it('escapes deceptive characters in an event, and truncates long text', async () => {
    const message = `<b>\u202egnp.exe${'x'.repeat(100_000)}`;
    show(200, { items: [{ metadata: {}, reason: 'Pulled', message }] });
    const line = await screen.findByText(/^Pulled: <b>⟨U\+202E⟩gnp\.exe/);
    expect(line.textContent!.length).toBeLessThan(5_000);
  });

  it('lists the newest event first', async () => {
    const items = ['10:05', '09:00', '10:07', '10:07'].map((time, index) => ({
      metadata: {
        creationTimestamp: `2026-11-22T${time}:00Z`,
        resourceVersion: String(7 + index),
      },
      reason: 'Seen',
      message: String(index),
    }));
    show(200, { items });
    const lines = await screen.findAllByText(/^Seen: /);
    expect(lines.map(line => line.textContent)).toEqual([
      'Seen: 3',
      'Seen: 2',
      'Seen: 0',
      'Seen: 1',
    ]);
  });

  it('says why events cannot be read, and which permissions they require', async () => {
    show(403, { kind: 'Status', message: 'events is forbidden' });
    expect(await screen.findByRole('alert')).toHaveTextContent(
      /Events of course\/web-0 could not be read from east: events is forbidden.*kubernetes\.proxy/,
    );
  });
});
