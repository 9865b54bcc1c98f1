export const hamletsPaths = {
  hamletNotices: '/hamlet-notices',
}
