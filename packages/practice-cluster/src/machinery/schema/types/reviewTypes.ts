/** Access reviews. See `parseTypes` for the notation. */
export const REVIEW_TYPES = `
FieldSelectorAttributes
  rawSelector string, requirements [FieldSelectorRequirement]
FieldSelectorRequirement
  key string, operator string, values [string]
LabelSelectorAttributes
  rawSelector string, requirements [LabelSelectorRequirement]
NonResourceAttributes
  path string, verb string
NonResourceRule
  nonResourceURLs [string], verbs [string]
ResourceAttributes
  fieldSelector FieldSelectorAttributes, group string,
  labelSelector LabelSelectorAttributes, name string, namespace string,
  resource string, subresource string, verb string, version string
ResourceRule
  apiGroups [string], resourceNames [string], resources [string],
  verbs [string]
SelfSubjectAccessReview
  apiVersion string, kind string, metadata ObjectMeta~,
  spec SelfSubjectAccessReviewSpec~, status SubjectAccessReviewStatus~
SelfSubjectAccessReviewSpec
  nonResourceAttributes NonResourceAttributes,
  resourceAttributes ResourceAttributes
SelfSubjectReview
  apiVersion string, kind string, metadata ObjectMeta~,
  status SelfSubjectReviewStatus~
SelfSubjectReviewStatus
  userInfo UserInfo~
SelfSubjectRulesReview
  apiVersion string, kind string, metadata ObjectMeta~,
  spec SelfSubjectRulesReviewSpec~, status SubjectRulesReviewStatus~
SelfSubjectRulesReviewSpec
  namespace string
SubjectAccessReviewStatus
  allowed bool, denied bool, evaluationError string, reason string
SubjectRulesReviewStatus
  evaluationError string, incomplete bool, nonResourceRules [NonResourceRule],
  resourceRules [ResourceRule]
UserInfo
  extra {[string]}, groups [string], uid string, username string
`;
