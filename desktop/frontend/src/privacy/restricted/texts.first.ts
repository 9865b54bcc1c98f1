import { defineTexts } from '../../base/i18n/catalogue'

export const restrictedFirstTexts = defineTexts({
  links: { secretHint: 'Chỉ lãnh đạo, người ghi và những người được giao mới thấy việc này.' },
  settings: {
    restricted: 'Máy được đọc hồ sơ hạn chế',
    restrictedHint: 'Những máy nào được đọc đơn tố cáo và các hồ sơ hạn chế người xem.',
  },
  restricted: {
    waiting: 'Các máy chưa xác nhận đã xóa bản chưa mã hóa',
    waitingHint: 'Mỗi máy xóa ở lần đồng bộ tới. Máy chạy chương trình cũ chỉ xóa sau khi được cập nhật.',
    waitingLost: '{{name}} (đã mất, không nhận được lệnh)',
    waitingProgram: '{{name}} (chạy bản {{program}})',
    locked: 'Đã mã hóa: máy này không đọc được nội dung',
    lockedHint: 'Lãnh đạo chỉ nhận được đơn ở máy được đọc hồ sơ hạn chế. Để đọc hoặc sửa, hãy mở trang của máy đó:',
    lockedNoKey: 'Máy này chưa nhận được khóa của hồ sơ.',
    encrypted:
      'Nội dung ghi từ nay được mã hóa, chỉ tỉnh và máy được đọc hồ sơ hạn chế mới mở được. Nếu có máy đã lưu hồ sơ này trước khi nhận lệnh hạn chế, nội dung và tệp lúc đó có thể đã có người xem hoặc in.',
    ask: 'Văn phòng chưa chọn máy được đọc đơn tố cáo.',
    askOpen: 'Chọn máy',
    askAdministrator: 'Hãy chọn một máy và nhờ người quản trị đánh dấu máy đó.',
    stateOff: 'Chưa đánh dấu máy nào',
  },
})
