import { FleetRoutes } from './FleetRoutes';

/** The fleet below the header that the app brings; the header is not part of the main content. */
export function FleetPage() {
  return (
    <main>
      <FleetRoutes />
    </main>
  );
}
