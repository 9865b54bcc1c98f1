import { defineTexts } from '../../../base/i18n/catalogue'

export const submitFirstTexts = defineTexts({
  settings: {
    submissions: 'Liên thông',
    submissionsHint: 'Tỉnh có thể gửi hồ sơ của các xã lên Cổng dịch vụ công, mỗi hồ sơ một lần.',
  },
  submit: {
    title: 'Liên thông',
    means: {
      unsent: 'Tỉnh có thể gửi hồ sơ này lên Cổng, không phải nhập lại.',
      prepared: 'Tỉnh sẽ gửi khi nhận được hồ sơ và nối được với Cổng. Đừng nhập tay lên Cổng.',
      held: 'Lúc tới lượt, hồ sơ còn thiếu hoặc có chỗ chưa khớp nên chưa được gửi.',
      handed: 'Tỉnh đang chờ Cổng trả lời.',
      taken: 'Cổng báo đã nhận. Tỉnh đang hỏi số của hồ sơ.',
      confirmed: 'Thay đổi sau lúc gửi không tự lên Cổng.',
      refused: 'Hãy sửa rồi gửi lại, hoặc nhập tay lên Cổng.',
      unknown: 'Không có trả lời. Tỉnh đang hỏi lại Cổng bằng mã dưới đây. Đừng nhập tay lên Cổng.',
      undecided:
        'Tỉnh không xác minh được với Cổng, nên hồ sơ sẽ không tự gửi lại. Hãy tìm trên Cổng bằng mã dưới đây.',
    },
    reason: 'Cổng trả lời: {{reason}}',
    off: 'Tỉnh đang tắt liên thông. Nếu nhập tay, hãy ghi mã trên Cổng ngay để hồ sơ không được gửi nữa.',
    sent: 'Gửi lúc {{at}} bằng {{adapter}}, với mã',
    there: 'Cổng',
    thereHint: 'Nếu thấy hồ sơ, dán mã của nó vào đây.',
    absent: 'Tôi đã tìm, Cổng không có hồ sơ này',
    send: 'Gửi liên thông',
    again: 'Gửi lại',
    sendReady: 'Gửi liên thông {{n}} hồ sơ',
    sendReadyAsk:
      'Tỉnh sẽ gửi lên Cổng các hồ sơ đủ điều kiện trong danh sách đang hiện. Nếu có hồ sơ đã nhập tay lên Cổng, hãy ghi mã của nó trước, kẻo Cổng có hai lần.',
  },
})
