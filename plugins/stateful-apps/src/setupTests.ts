import '@testing-library/jest-dom';
import { configure } from '@testing-library/react';

// On a busy machine whole pages take seconds to render.
configure({ asyncUtilTimeout: 15_000 });
jest.setTimeout(60_000);

// The streams of one test linger, and would take the slots of the next.
beforeEach(() => globalThis.localStorage?.clear());
