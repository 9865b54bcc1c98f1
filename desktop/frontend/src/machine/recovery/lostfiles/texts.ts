import { defineTexts } from '../../../base/i18n/catalogue'

export const lostFilesTexts = defineTexts({
  files: {
    losses: {
      title: 'Tệp đính kèm bị mất: {{n}}',
      unlisted: '{{n}} tệp không được liệt kê ở đây',
      unnamed: 'Một tệp đính kèm',
      how: 'Hãy cắm ổ sao lưu rồi bấm Tìm lại. Nếu còn bản giấy, hãy quét lại và bỏ tệp bị mất khỏi hồ sơ.',
      search: 'Tìm lại',
      searched: 'Không tìm thấy các tệp này trong bản sao lưu nào đang cắm. Máy vẫn tiếp tục hỏi các máy khác.',
      accept: 'Chấp nhận mất tệp',
      consequence:
        'Máy này và tỉnh sẽ ngừng cảnh báo, và các bản sao lưu cũ lại được xóa dần. Trên máy này, hồ sơ vẫn ghi là tệp đã mất. Việc này được ghi vào nhật ký cùng tên của bạn.',
    },
  },
})
