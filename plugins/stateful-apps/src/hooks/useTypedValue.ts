import { useState } from 'react';

/**
 * The typed text of a field. It resets when `value` changes from outside, for
 * example with the Back button.
 */
export function useTypedValue(value = ''): [string, (typed: string) => void] {
  const [typed, setTyped] = useState(value);
  const [last, setLast] = useState(value);
  if (last !== value) {
    setLast(value);
    setTyped(value);
  }
  return [typed, setTyped];
}
