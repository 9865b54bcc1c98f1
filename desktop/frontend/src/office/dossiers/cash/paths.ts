export const cashPaths = {
  cash: '/cash',
}
