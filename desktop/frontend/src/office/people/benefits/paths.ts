export const benefitsPaths = {
  households: '/households',
}
