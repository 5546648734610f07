import { defineConfig } from '@playwright/test';
import base from '../../playwright.config';

/** `npm run test:install` starts the Backstage at `E2E_URL`, then these tests. */
export default defineConfig({
  timeout: 900_000,
  expect: { timeout: 120_000 },
  // The repair mostly waits, so the other tests run meanwhile on other apps.
  fullyParallel: true,
  workers: 2,
  projects: [{ name: 'install' }],
  reporter: [['list'], ['json']],
  use: {
    ...base.use,
    baseURL: process.env.E2E_URL,
    screenshot: 'on',
    actionTimeout: 120_000,
  },
});
