import { defineTexts } from '../../../base/i18n/catalogue'

export const definitionsFirstTexts = defineTexts({
  definitions: {
    title: 'Các sổ của tỉnh',
    menuHint: 'Tạo sổ mới, thêm ô vào sổ có sẵn',
    whoHas: 'Tình hình nhận sổ',
    behind: {
      without: 'Số liệu có thể còn thiếu, vì chưa thấy sổ này ở {{names}}.',
      older: '{{names}} còn dùng bản cũ của sổ nên có thể thiếu số liệu của các ô và lựa chọn mới.',
      others: 'và {{n}} xã khác',
    },
    pending: {
      waiting:
        'Máy này đang giữ {{n}} mục của một sổ mới do tỉnh tạo. Chúng không mất, và sẽ hiện ra khi máy nhận và dùng được sổ đó.',
      foreign:
        'Máy này đang giữ dữ liệu của sổ mà nó không biết: {{names}}. Hãy nhờ người quản trị cập nhật chương trình hoặc nạp sổ đó.',
      tooOld:
        'Tỉnh đã gửi bản {{version}} của sổ “{{label}}”, nhưng cần cập nhật chương trình trên máy này mới dùng được.',
      failed: 'Máy này không dùng được bản {{version}} của sổ “{{label}}”. Tỉnh sẽ được báo ở lần đồng bộ tới.',
      goesOn: 'Bạn vẫn làm việc bình thường với bản {{version}}.',
    },
  },
})
