export * from './DatabaseNoticeStore';
export * from './NoticeRetention';
export * from './notificationServiceRef';
export * from './tellOwners';
export * from './NotificationService';
export * from './toNotification';
