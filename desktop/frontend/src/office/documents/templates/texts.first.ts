import { defineTexts } from '../../../base/i18n/catalogue'

export const templatesFirstTexts = defineTexts({
  settings: { templates: 'Mẫu văn bản', templatesHint: 'Mẫu là tệp Word có các chỗ để máy điền từ hồ sơ.' },
  word: {
    preview: 'Bản xem trước',
    approximate: 'Bản xem trước chỉ gần đúng.',
    marked: 'Nền xanh chỉ đánh dấu chỗ được điền sẵn, và không in ra.',
    changed: 'Sau khi ký, hồ sơ gốc đã thay đổi ở: {{names}}. Phần đó được để trống; hãy đối chiếu với bản đã ký.',
    notDrawn: 'Không vẽ được bản xem trước. Bạn vẫn tải tệp về để mở bằng Word được.',
    notMade: 'Chưa lập được tệp Word',
    unknown: 'Máy không hiểu các chỗ điền này, nên giữ nguyên',
    saved: 'Đã tải về {{name}}.',
    savedWithout: 'Đã tải về {{name}}, thiếu {{n}} mục mà máy này không đọc được.',
    export: 'Xuất Word',
    download: 'Tải tệp Word',
    template: 'Mẫu',
    templates: 'Mẫu văn bản',
    fitting: 'Mẫu phù hợp nhất',
    takesNoFiles: 'Sổ này không có chỗ đính kèm tệp. Muốn lưu bản đã sửa, hãy đính kèm vào một văn bản đi.',
    dropBack: 'Sửa xong trong Word, hãy kéo tệp vào trang này để lưu cùng hồ sơ.',
    pages: '{{n}} mục, mỗi mục bắt đầu một trang.',
    oneDocument: 'Một văn bản cho cả {{n}} dòng.',
    partial: 'Bản xem trước chỉ có phần đầu.',
    skipped: 'Thiếu {{n}} mục mà máy này không đọc được.',
    look: 'Xem trước',
    owner: { office: 'Mẫu của xã', province: 'Mẫu của tỉnh', stock: 'Mẫu có sẵn' },
  },
})
