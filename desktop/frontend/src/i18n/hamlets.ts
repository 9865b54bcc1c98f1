// Words of the sheets for hamlets. What the sheets themselves say is always Vietnamese, and stands in src/hamlets.
export const hamletsVi = {
  print_one: 'In cho {{count}} thôn',
  print_other: 'In cho {{count}} thôn',
  printNone: 'In cho các thôn',
  for: { answer: 'In theo thôn, cho trưởng thôn', signature: 'In theo thôn, để ký nhận' },
}

export const hamletsEn = {
  print_one: 'Print for {{count}} hamlet',
  print_other: 'Print for {{count}} hamlets',
  printNone: 'Print for the hamlets',
  for: { answer: "Print by hamlet, for the hamlet's head", signature: 'Print by hamlet, for signatures' },
}
