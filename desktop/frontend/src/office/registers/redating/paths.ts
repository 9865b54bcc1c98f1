export const redatingPaths = {
  redating: '/redating',
}
