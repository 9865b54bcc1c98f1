export const asksPaths = {
  asks: '/asks',
}
