// Words around the machine's suggestions.
export const aiVi = {
  mark: 'Gợi ý',
  sure: 'khá chắc',
  likely: 'có thể',
  unsure: 'chưa chắc',
  accept: 'Dùng',
  refuse: 'Bỏ',
}

export const aiEn: typeof aiVi = {
  mark: 'Suggestion',
  sure: 'fairly sure',
  likely: 'possible',
  unsure: 'unsure',
  accept: 'Accept',
  refuse: 'Refuse',
}
