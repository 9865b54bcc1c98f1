// The words of Word files and their templates, in both languages.
export const wordVi = {
  preview: 'Bản xem trước',
  approximate: 'Bản xem trước chỉ gần đúng. Chữ nền xanh lấy từ hồ sơ, trong tệp không có nền.',
  notDrawn: 'Không vẽ được bản xem trước. Bạn vẫn tải tệp về để mở bằng Word được.',
  notMade: 'Chưa lập được tệp Word',
  unknown: 'Máy không hiểu các chỗ điền này, nên giữ nguyên',
  saved: 'Đã tải về {{name}}.',
  savedWithout: 'Đã tải về {{name}}, thiếu {{n}} mục mà máy này không đọc được.',
}

export const wordEn: typeof wordVi = {
  preview: 'Preview',
  approximate: 'The preview is approximate. Text on blue comes from the record, and has no background in the file.',
  notDrawn: 'The preview could not be drawn. You can still download the file and open it in Word.',
  notMade: 'The Word file was not made',
  unknown: 'These placeholders are unknown, and stay as they are',
  saved: '{{name}} was downloaded.',
  savedWithout: '{{name}} was downloaded, without {{n}} records that this machine cannot read.',
}
