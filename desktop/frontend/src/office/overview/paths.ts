export const overviewPaths = {
  kpi: '/kpi',
  morning: '/morning',
  figure: (id: string) => `/figures/${encodeURIComponent(id)}`,
}
