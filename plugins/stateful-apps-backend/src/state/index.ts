export * from './AppChange';
export * from './AppLookup';
export * from './AppRecord';
export * from './AppStore';
export * from './BackupLookup';
export * from './ClusterDirectory';
export * from './FleetKeeper';
export * from './InputsSource';
