// Words around the one-page papers. The papers themselves are in deploy/papers.
export const papersVi = {
  title: 'Tờ hướng dẫn',
  hint: 'Hướng dẫn một trang để in',
  for: 'Dành cho',
  officer: 'Cán bộ',
  helper: 'Người hỗ trợ ở xã',
  province: 'Quản trị tỉnh',
  print: 'In',
}

export const papersEn: typeof papersVi = {
  title: 'One-page guides',
  hint: 'To print, in Vietnamese',
  for: 'For whom',
  officer: 'Officer',
  helper: 'The commune’s helper',
  province: 'Provincial admin',
  print: 'Print',
}
