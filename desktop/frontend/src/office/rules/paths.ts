export const rulesPaths = {
  rules: '/rules',
}
