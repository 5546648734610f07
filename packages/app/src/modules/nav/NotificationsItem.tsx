import { SidebarItem } from '@backstage/core-components';
import { NotificationsSidebarItem } from '@backstage/plugin-notifications';
import NotificationsIcon from '@material-ui/icons/NotificationsNone';

/**
 * The notifications link. Backstage's own item omits the unread count from its
 * accessible name.
 */
export const NotificationsItem = () => (
  <NotificationsSidebarItem
    renderItem={({ unreadCount, to, onClick }) => (
      <SidebarItem
        icon={NotificationsIcon}
        to={to}
        onClick={onClick}
        text="Notifications"
        hasNotifications={unreadCount > 0}
        aria-label={
          unreadCount > 0
            ? `Notifications, ${unreadCount} unread`
            : 'Notifications'
        }
      >
        {/* The space separates the count from the label, as in the accessible name. */}
        {unreadCount > 0 && <span aria-hidden> {unreadCount}</span>}
      </SidebarItem>
    )}
  />
);
