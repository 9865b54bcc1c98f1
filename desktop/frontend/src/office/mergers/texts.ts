import { defineTexts } from '../../base/i18n/catalogue'
import { mergersFirstTexts } from './texts.first'

export const mergersTexts = defineTexts({
  mergers: {
    add: 'Thêm thay đổi',
    change: 'Thay đổi',
    status: 'Tình trạng',
    state: {
      in_force: 'Đang có hiệu lực',
      planned: 'Chưa tới ngày',
      skipped: 'Không áp dụng: trái với một thay đổi trước',
      withdrawn: 'Đã thu hồi',
    },
    waiting: 'Chưa nhận được: {{names}}',
    name: 'Tên mới',
    nameHint: 'Ghi đầy đủ như trên giấy tờ. Để trống nếu giữ tên.',
    from: 'Có hiệu lực từ ngày',
    fromWrong: 'Hãy ghi ngày, ví dụ 01/07/2027',
    choose: 'Hãy chọn trong danh sách',
    basis: 'Căn cứ',
    basisHint: 'Số và ngày của nghị quyết, nếu có.',
    preview: 'Xem trước',
    edit: 'Sửa',
    figures: 'Số liệu năm {{year}} đang có trên máy này',
    after: '{{name}} (sau sáp nhập)',
    withdraw: 'Thu hồi',
    withdrawOf: 'Thu hồi: {{says}}',
    withdrawHint: 'Tên gọi và số liệu trở lại như chưa có thay đổi này. Không hồ sơ nào bị sửa.',
    communes: {
      unit: 'Xã',
      into: 'Xã giữ lại',
      intoHint: 'Xã được đổi tên, hoặc xã giữ mã sau khi sáp nhập.',
      merged: 'Các xã sáp nhập vào',
      mergedHint: 'Để trống nếu chỉ đổi tên.',
      effect:
        'Từ ngày đó, danh sách, số liệu và báo cáo của mọi kỳ được cộng theo xã mới. Mỗi văn phòng vẫn giữ hồ sơ của mình, đồng bộ như cũ, và in tên mới khi đã nhận được thay đổi. Ghi nhầm thì thu hồi được.',
    },
    hamlets: {
      unit: 'Thôn',
      into: 'Thôn giữ lại',
      intoHint: 'Thôn được đổi tên, hoặc thôn nhận các thôn khác.',
      merged: 'Các thôn sáp nhập vào',
      mergedHint: 'Để trống nếu chỉ đổi tên.',
      effect:
        'Từ ngày đó, danh sách, số liệu và báo cáo được cộng theo thôn mới. Thôn cũ không còn trong ô chọn, nhưng hồ sơ cũ vẫn ghi thôn cũ. Số hộ, số khẩu của thôn cũ được cộng vào thôn mới: khi ghi số của cả thôn mới, hãy xóa số ở thôn cũ. Ghi nhầm thì thu hồi được.',
    },
  },
}).including(mergersFirstTexts)
