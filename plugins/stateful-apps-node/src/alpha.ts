export {
  type MemberHealthExtensionPoint,
  memberHealthExtensionPoint,
  type MemberHealthProvider,
} from './memberHealth';
