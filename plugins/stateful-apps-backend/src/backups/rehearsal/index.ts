export { Rehearsals } from './Rehearsals';
