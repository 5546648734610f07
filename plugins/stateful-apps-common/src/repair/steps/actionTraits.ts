export { isObserved, STEPS as ACTION_TRAITS } from './STEPS';
