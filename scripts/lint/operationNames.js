// Entries for `no-restricted-syntax` that refuse to ask for an operation by its name.

const NAME = `:matches(
  Identifier[name=repair],
  MemberExpression[property.name=repair],
  ChainExpression[expression.property.name=repair]
)`.replace(/\s+/g, '');

module.exports = [
  `BinaryExpression[operator=/^[!=]==?$/]:matches([left.type=Literal], [right.type=Literal]) > ${NAME}`,
  `SwitchStatement > ${NAME}`,
  `CallExpression[callee.property.name=/^(includes|has|indexOf)$/] > ${NAME}.arguments`,
].map(selector => ({
  selector,
  message:
    'Ask operationOf(request) for a property. The next operation would miss a comparison of names.',
}));
