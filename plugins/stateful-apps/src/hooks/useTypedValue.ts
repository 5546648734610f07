import { useState } from 'react';

interface TypedValue {
  typed: string;
  setTyped: (text: string) => void;
  /** Passes the text to `onChange`, unless it is the current value. */
  apply: (text: string) => void;
}

/**
 * The typed text of a field. It resets when `value` changes from outside, for
 * example with the Back button.
 */
export function useTypedValue(
  current: string | undefined,
  onChange: (value: string | undefined) => void,
): TypedValue {
  const value = current ?? '';
  const [typed, setTyped] = useState(value);
  const [last, setLast] = useState(value);
  const [applied, setApplied] = useState<string>();
  if (last !== value) {
    setLast(value);
    setApplied(undefined);
    // The field's own change can arrive after the next key, and must not undo it.
    if (value !== applied) setTyped(value);
  }
  const apply = (text: string) => {
    if (text === value) return;
    setTyped(text);
    setApplied(text);
    onChange(text || undefined);
  };
  return { typed, setTyped, apply };
}
