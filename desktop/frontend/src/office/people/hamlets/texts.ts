import { defineTexts } from '../../../base/i18n/catalogue'
import { hamletsFirstTexts } from './texts.first'

export const hamletsTexts = defineTexts({
  hamlets: {
    notices: {
      lead: 'Nhờ trưởng thôn báo ai đã có kết quả, ai cần đến xã. Tờ in và tin nhắn không nêu thủ tục hay giấy tờ.',
      by: 'Mời đến chậm nhất ngày',
      badDay: 'Hãy ghi một ngày từ hôm nay trở đi.',
      closed: 'Cơ quan nghỉ vào ngày này. Nên chọn một ngày làm việc.',
      noPhone:
        'Cơ quan chưa ghi số điện thoại, nên người dân không thấy số nào để gọi. Người quản trị ghi số trong Cài đặt.',
      again: 'Nhắc lại cả người đã báo',
      nobody: 'Không có ai cần báo.',
      cut: 'Có quá nhiều hồ sơ đang chờ người dân, nên trang này chỉ hiện những hồ sơ mới nhất.',
      noHamlet: 'Chưa rõ thôn',
      noHamletHint: 'Hãy gọi điện, hoặc mở hồ sơ và ghi thôn',
      says: { 'ket-qua': 'Đã có kết quả', 'moi-den': 'Cần đến để làm tiếp hồ sơ' },
      notTold: 'chưa báo',
      toldAt: 'đã báo lúc {{at}}',
      conflict: 'Hai máy ghi khác nhau, nên chưa in; hãy mở hồ sơ',
      tell: 'Ghi là đã báo',
      untell: 'Ghi là chưa báo',
      decline: 'Không báo qua thôn',
      agree: 'Cho báo qua thôn',
      message: 'Tin nhắn',
      copy: 'Sao chép',
      copied: 'Đã sao chép. Hãy dán vào tin nhắn gửi riêng cho trưởng thôn.',
      notCopied: 'Không sao chép được. Hãy bôi đen chữ rồi bấm Ctrl+C.',
      printed: 'Đã gửi cho trưởng thôn chưa?',
      afterSending: 'Gửi xong thì ghi là đã báo, để lần sau những người này không bị báo lại.',
      tellAll_one: 'Ghi là đã báo {{count}} người',
      tellAll_other: 'Ghi là đã báo {{count}} người',
    },
  },
}).including(hamletsFirstTexts)
