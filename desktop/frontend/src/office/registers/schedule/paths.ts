export const schedulePaths = {
  week: (day?: string) => (day === undefined ? '/schedule' : `/schedule?day=${day}`),
}
