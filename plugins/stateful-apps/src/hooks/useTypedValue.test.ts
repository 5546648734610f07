import { act, renderHook } from '@testing-library/react';
import { useTypedValue } from './useTypedValue';

describe('useTypedValue', () => {
  function field() {
    const onChange = jest.fn();
    const hook = renderHook(value => useTypedValue(value, onChange), {
      initialProps: '',
    });
    return { ...hook, onChange };
  }

  it('keeps a key that is typed before the applied text arrives', () => {
    const { result, rerender, onChange } = field();
    act(() => result.current.apply('la'));
    expect(onChange).toHaveBeenCalledWith('la');
    act(() => result.current.setTyped('lar'));
    rerender('la');
    expect(result.current.typed).toBe('lar');
  });

  it('shows the applied text if it differs from the typed text', () => {
    const { result, rerender } = field();
    act(() => result.current.setTyped(' la '));
    act(() => result.current.apply('la'));
    rerender('la');
    expect(result.current.typed).toBe('la');
  });

  it('follows outside changes, also back to a text that it applied', () => {
    const { result, rerender } = field();
    act(() => result.current.apply('la'));
    rerender('la');
    rerender('other');
    expect(result.current.typed).toBe('other');
    rerender('la');
    expect(result.current.typed).toBe('la');
  });
});
