export * from './isWebPath';
export * from './parseWebPage';
