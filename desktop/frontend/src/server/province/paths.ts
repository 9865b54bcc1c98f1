export const provincePaths = {
  communes: '/communes',
}
