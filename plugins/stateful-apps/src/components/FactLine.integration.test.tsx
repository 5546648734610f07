import { renderInTestApp } from '@backstage/frontend-test-utils';
import { act, screen } from '@testing-library/react';
import { useState } from 'react';
import { NOW } from '../__testUtils__/now';
import { Fact } from '../model/Fact';
import { FactLine } from './FactLine';

describe('FactLine', () => {
  function show(fact: Pick<Fact, 'text' | 'restless'>) {
    let setText = (_text: string) => {};
    function Line() {
      const [text, set] = useState(fact.text);
      setText = set;
      const whole: Fact = {
        ...fact,
        key: 'x',
        text,
        tone: 'plain',
        sources: [],
      };
      return <FactLine fact={whole} asOf={NOW} />;
    }
    renderInTestApp(<Line />);
    return (text: string) => act(async () => setText(text));
  }

  const isTinted = (text: string) =>
    /changed/.test(screen.getByText(text).className);

  it('highlights a value when it changes, not when it appears', async () => {
    const change = show({ text: 'follower, voter' });
    expect(await screen.findByText('follower, voter')).toBeInTheDocument();
    expect(isTinted('follower, voter')).toBe(false);
    await change('leader, voter');
    expect(isTinted('leader, voter')).toBe(true);
  });

  it('does not highlight a value that changes in an idle app', async () => {
    const change = show({ text: 'index 812 · term 9', restless: true });
    expect(await screen.findByText('index 812 · term 9')).toBeInTheDocument();
    await change('index 813 · term 9');
    expect(isTinted('index 813 · term 9')).toBe(false);
  });
});
