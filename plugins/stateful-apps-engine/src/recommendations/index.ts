export { advise, overviewOf } from './advise';
