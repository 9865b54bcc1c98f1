import { defineTexts } from '../../base/i18n/catalogue'
import { backupsFirstTexts } from './texts.first'

export const backupsTexts = defineTexts({
  care: {
    state: 'Tình trạng',
    last: 'Sao lưu gần nhất: {{at}}, ở {{to}}.',
    noneYet: 'Chưa có bản sao lưu nào.',
    plug: 'Cắm USB hoặc ổ đĩa rời, rồi bấm nút hiện ra ở đây.',
    to: 'Sao lưu vào {{place}}',
    working: 'Đang sao lưu… Vẫn làm việc được trong lúc chờ.',
    made: 'Đã sao lưu.',
    sameDisk: 'Bản này nằm trên chính ổ đĩa của máy: ổ hỏng thì mất cả hai.',
    recovery: 'Khóa khôi phục',
    recoveryHow:
      'Hãy chép lại hoặc in khóa này và cất ở nơi khác. Nếu mất máy mà không có khóa thì không ai mở được bản sao lưu. Khóa chỉ hiện một lần.',
    print: 'In khóa',
    unread: 'Phần bị hỏng, không có trong bản sao lưu:',
  },
  daily: {
    title: 'Tự sao lưu hằng ngày',
    none: 'Máy này chưa tự sao lưu. Hãy cắm và chọn một USB, hoặc nhập thư mục trên một ổ đĩa khác.',
    how: 'Mỗi ngày một bản, lúc 2:00 hoặc ngay khi máy bật và có ổ. Bản nào cũng được kiểm tra lại; mỗi nơi giữ {{keep}} bản.',
    to: 'Tự sao lưu vào {{place}}',
    path: 'Thư mục trên ổ đĩa khác',
    pathHint: 'Đường dẫn đầy đủ, ví dụ E:\\ hoặc /mnt/sao-luu',
    add: 'Thêm nơi sao lưu',
    now: 'Chạy ngay',
    newKey: 'Cấp thêm khóa khôi phục',
    place: 'Nơi sao lưu',
    newest: 'Bản tốt gần nhất',
    notYet: 'Chưa có',
    running: 'Đang sao lưu',
    absent: 'Chưa cắm',
    failed: 'Không thành',
    good: 'Đã đọc lại',
    stop: 'Ngừng',
    stopTitle: 'Ngừng tự sao lưu',
    stopHow: 'Máy sẽ không tự sao lưu vào {{place}} nữa. Các bản đã có vẫn còn ở đó.',
    byHand: 'Sao lưu một lần',
  },
  files: {
    carried: '{{n}} tệp đính kèm bị mất hoặc hỏng nên được chép từ bản sao lưu trước. Hãy để nguyên ổ để máy lấy lại.',
  },
}).including(backupsFirstTexts)
