// Words around the one-page papers. The papers themselves are in deploy/papers.
export const papersVi = {
  title: 'Tờ hướng dẫn',
  hint: 'Mỗi người một trang để in: cài, vào văn phòng, sao lưu, thay máy, máy báo gì.',
  for: 'Cho ai',
  officer: 'Cán bộ',
  helper: 'Người hỗ trợ ở xã',
  province: 'Quản trị tỉnh',
  print: 'In tờ này',
}

export const papersEn: typeof papersVi = {
  title: 'One-page guides',
  hint: 'To print, in Vietnamese: install, join, back up, replace a machine, what messages mean.',
  for: 'For whom',
  officer: 'Officer',
  helper: 'The commune’s helper',
  province: 'Provincial admin',
  print: 'Print this page',
}
