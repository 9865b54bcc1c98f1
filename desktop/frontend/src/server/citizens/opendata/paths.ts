export const openDataPaths = {
  posters: '/posters',
}
