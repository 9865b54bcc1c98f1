export const directivesPaths = {
  directives: '/directives',
}
