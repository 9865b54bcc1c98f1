export const overviewPaths = {
  kpi: '/kpi',
  figure: (id: string) => `/figures/${encodeURIComponent(id)}`,
}
