export const handbackPaths = {
  handedBack: '/handed-back',
}
