import { FleetRoutes } from './FleetRoutes';

/**
 * The fleet page as the main landmark. The app renders the header outside it.
 */
export function FleetPage() {
  return (
    <main>
      <FleetRoutes />
    </main>
  );
}
