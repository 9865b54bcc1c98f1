export const reportsPaths = {
  reports: '/reports',
  relief: (id: string) => `/reports/${encodeURIComponent(id)}/households`,
  report: (id: string) => `/reports/${encodeURIComponent(id)}`,
}
