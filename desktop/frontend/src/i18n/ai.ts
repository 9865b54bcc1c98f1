// Words around the machine's suggestions.
export const aiVi = {
  mark: 'Gợi ý',
  sure: 'khá chắc',
  likely: 'có thể',
  unsure: 'chưa chắc',
  accept: 'Dùng',
  refuse: 'Bỏ',
  termAndFee: 'Thời hạn: {{term}} · Phí: {{fee}}',
  papers: 'Giấy tờ: {{papers}}',
  unknown: 'chưa rõ',
  addAccents: 'thêm dấu',
  doubt: 'Chưa chắc: {{word}}',
  name: 'Tên riêng: {{word}}',
  askName: 'Máy không đoán tên riêng: hãy hỏi lại.',
  choose: 'Tab tới chữ tô vàng, ↓ để chọn dấu.',
}

export const aiEn: typeof aiVi = {
  mark: 'Suggestion',
  sure: 'fairly sure',
  likely: 'possible',
  unsure: 'unsure',
  accept: 'Accept',
  refuse: 'Refuse',
  termAndFee: 'Term: {{term}} · Fee: {{fee}}',
  papers: 'Papers: {{papers}}',
  unknown: 'not known',
  addAccents: 'add accents',
  doubt: 'Unsure: {{word}}',
  name: 'Name: {{word}}',
  askName: 'Names are not guessed: please ask.',
  choose: 'Tab goes to a yellow word, ↓ chooses its accents.',
}
