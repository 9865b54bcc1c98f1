export const accessLogPaths = {
  access: '/access',
}
