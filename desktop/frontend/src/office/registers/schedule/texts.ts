import { defineTexts } from '../../../base/i18n/catalogue'

export const scheduleTexts = defineTexts({
  week: {
    range: '{{from}} đến {{to}}',
    before: 'Tuần trước',
    after: 'Tuần sau',
    day: 'Ngày',
    hour: 'Giờ',
    subject: 'Nội dung',
    chair: 'Chủ trì',
    attendees: 'Thành phần',
    place: 'Nơi',
    days: { 0: 'Thứ Hai', 1: 'Thứ Ba', 2: 'Thứ Tư', 3: 'Thứ Năm', 4: 'Thứ Sáu', 5: 'Thứ Bảy', 6: 'Chủ nhật' },
    free: 'Chưa có lịch',
    erased: 'Nội dung đã xóa',
    undecided: 'hai máy ghi khác nhau',
    add: 'Thêm',
    adding: 'Thêm vào lịch',
    word: 'Tải bản Word',
    zalo: 'Chép cho Zalo',
    sent: 'Những mục được chép',
    copy: 'Chép',
    copied: 'Đã chép lịch tuần. Hãy dán vào Zalo.',
    notCopied: 'Trình duyệt không cho chép. Hãy bôi đen đoạn chữ rồi nhấn Ctrl+C.',
  },
})
